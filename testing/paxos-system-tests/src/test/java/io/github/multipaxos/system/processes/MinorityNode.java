package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Checks the behaviour of a node that cannot reach a majority. */
final class MinorityNode {

  private MinorityNode() {}

  /**
   * Checks that writes and reads fail with an error and that {@code PING} and {@code INFO} work.
   */
  static void assertRejectsOperations(KvProcess node) {
    try (Jedis jedis = JedisConnections.open(node)) {
      assertThatThrownBy(() -> jedis.set("alone", "1"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageMatching("(?s)(UNKNOWN|REJECTED) .*");
      assertThatThrownBy(() -> jedis.get("alone"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageMatching("(?s)REJECTED .*");
      assertThat(jedis.ping()).isEqualTo("PONG");
      assertThat(jedis.info("replication")).contains("node_id:" + node.id());
    }
  }
}
