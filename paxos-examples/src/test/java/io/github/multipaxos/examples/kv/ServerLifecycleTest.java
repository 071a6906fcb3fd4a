package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tests a server without a leader, after a restart and after a disk failure. */
class ServerLifecycleTest {

  @TempDir private Path directory;

  @Test
  void answersInfoWithoutALeader() throws IOException {
    try (LocalCluster cluster = new LocalCluster(directory, 3, Duration.ofMillis(300))) {
      cluster.start(2);

      try (Jedis jedis = cluster.connect(2)) {
        assertThat(jedis.ping()).isEqualTo("PONG");
        assertThat(jedis.info("replication"))
            .contains("node_id:2\r\n", "leader_id:0\r\n", "applied_slot:0\r\n");
        assertThatThrownBy(() -> jedis.set("k", "v"))
            .isInstanceOf(JedisDataException.class)
            .hasMessageStartingWith("REJECTED ");
        assertThatThrownBy(() -> jedis.get("k"))
            .isInstanceOf(JedisDataException.class)
            .hasMessageStartingWith("REJECTED ");
      }
    }
  }

  /** Node 2 never starts. */
  @Test
  void namesTheNewMembersForWhichAChangeWaits() throws IOException {
    ProtocolCommand member = () -> "MEMBER".getBytes(StandardCharsets.US_ASCII);
    try (LocalCluster cluster = new LocalCluster(directory, 1, Duration.ofSeconds(1))) {
      cluster.start(1);
      try (Jedis jedis = cluster.connect(1)) {
        Awaitility.await("the name of node 2")
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(
                () ->
                    assertThat(jedis.sendCommand(member, "ADD", "2", "127.0.0.1:1"))
                        .asInstanceOf(InstanceOfAssertFactories.BYTE_ARRAY)
                        .asString()
                        .startsWith("WAITING")
                        .contains("[2], not connected: [2]"));
      }
    }
  }

  @Test
  void keepsAcknowledgedWritesAfterARestart() throws IOException {
    try (LocalCluster cluster = new LocalCluster(directory, 1, Duration.ofSeconds(20))) {
      cluster.start(1);
      try (Jedis jedis = cluster.connect(1)) {
        jedis.set("k", "v");
      }

      cluster.stop(1);
      cluster.start(1);

      try (Jedis jedis = cluster.connect(1)) {
        assertThat(jedis.get("k")).isEqualTo("v");
      }
    }
  }

  @Test
  void reportsTheReasonOfAFailure() throws Exception {
    AtomicReference<FailureListener> listener = new AtomicReference<>();
    DurableLog log = logThatReveals(listener);
    KvNode.Settings settings =
        new KvNode.Settings("test", 1, Loopback.members(1), PaxosConfig.defaults());
    try (ServerLifecycle server =
        ServerLifecycle.start(
            settings,
            log,
            NettyTransport.create(
                NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build()),
            ClientOptions.at("127.0.0.1", 0))) {
      assertThat(server.failure()).isNotDone();

      listener.get().failed("the disk is gone", new IOException("the disk is gone"));

      assertThat(server.failure().get(20, TimeUnit.SECONDS)).contains("the disk is gone");
    }
  }

  /** Returns a log that reveals the listener with which the node opens it. */
  private DurableLog logThatReveals(AtomicReference<FailureListener> listener) {
    DurableLog log =
        FileLog.in(directory.resolve("data"), FileLogOptions.DEFAULT.withSegmentBytes(1 << 20));
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("open")) {
            listener.set((FailureListener) arguments[arguments.length - 1]);
          }
          return method.invoke(log, arguments);
        };
    Class<?>[] types = {DurableLog.class};
    return (DurableLog) Proxy.newProxyInstance(getClass().getClassLoader(), types, handler);
  }
}
