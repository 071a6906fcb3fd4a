package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Tests the start and the end of a server process. */
@Tag("full")
class ServerProcessIT {

  /** The exit code of a JVM after SIGTERM: 128 + 15. */
  private static final int TERMINATED = 143;

  @TempDir private Path directory;

  @Test
  void stopsOnSigtermAndKeepsAcknowledgedWrites() {
    try (KvCluster cluster = KvCluster.start(1, directory)) {
      KvProcess node = cluster.node(1);
      cluster.awaitLeader();
      try (Jedis jedis = JedisConnections.open(node)) {
        jedis.set("kept", "yes");
      }

      assertThat(node.terminate()).isEqualTo(TERMINATED);
      assertThat(node.logged(" closed")).as("the last log line is written").isOne();
      cluster.startAll();
      cluster.awaitLeader();

      try (Jedis jedis = JedisConnections.open(node)) {
        assertThat(jedis.get("kept")).isEqualTo("yes");
      }
    }
  }

  @Test
  void refusesADirectoryThatAnotherProcessUses() {
    try (KvCluster cluster = KvCluster.start(1, directory)) {
      KvProcess second =
          new KvProcess(
              1,
              cluster.node(1).port() + 1,
              "1=127.0.0.1:1",
              directory.resolve("data-1"),
              List.of());

      second.start();

      assertThat(second.awaitExit()).isBetween(1, 3);
      assertThat(second.lastErrors()).contains("data-1").contains("use").doesNotContain("\tat ");
    }
  }
}
