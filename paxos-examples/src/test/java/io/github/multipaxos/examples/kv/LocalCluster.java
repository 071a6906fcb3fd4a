package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** Runs the servers of one cluster inside the test process, with real sockets and files. */
final class LocalCluster implements AutoCloseable {

  private static final FileLogOptions SMALL = FileLogOptions.DEFAULT.withSegmentBytes(8 << 20);
  private static final int CLIENT_TIMEOUT_MILLIS = 30_000;

  private final Path directory;
  private final Members members;
  private final PaxosConfig config;
  private final Map<Integer, ServerLifecycle> servers = new TreeMap<>();

  LocalCluster(Path directory, int size, Duration timeout) throws IOException {
    this.directory = directory;
    this.members = Loopback.members(size);
    // A long election timeout, so that a pause of a busy machine does not cause an election.
    this.config =
        PaxosConfig.builder()
            .operationTimeout(timeout)
            .electionTimeout(Duration.ofSeconds(2))
            .build();
  }

  Members members() {
    return members;
  }

  void start(int id) throws IOException {
    FileLog log = FileLog.in(directory.resolve("node-" + id), SMALL);
    KvNode.Settings settings = new KvNode.Settings("test", id, members, config);
    servers.put(
        id,
        ServerLifecycle.start(
            settings,
            log,
            NettyTransport.create(
                NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build()),
            ClientOptions.at("127.0.0.1", 0)));
  }

  void stop(int id) {
    servers.remove(id).close();
  }

  int port(int id) {
    return servers.get(id).port();
  }

  Jedis connect(int id) {
    DefaultJedisClientConfig client =
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP3)
            .timeoutMillis(CLIENT_TIMEOUT_MILLIS)
            .build();
    return new Jedis("127.0.0.1", port(id), client);
  }

  /** Waits until all nodes are connected to each other and follow the same leader. */
  void awaitLeader() {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              List<Map<String, String>> infos = servers.keySet().stream().map(this::info).toList();
              assertThat(infos).extracting(info -> info.get("ballot")).containsOnly(ballot(infos));
              assertThat(infos).extracting(info -> info.get("role")).containsOnlyOnce("leader");
              assertThat(infos).extracting(info -> info.get("connected_members")).containsOnly("2");
            });
  }

  private static String ballot(List<Map<String, String>> infos) {
    return infos.get(0).get("ballot");
  }

  /** Returns the replication section of a node's {@code INFO}. */
  Map<String, String> info(int id) {
    try (Jedis jedis = connect(id)) {
      Map<String, String> lines = new HashMap<>();
      for (String line : jedis.info("replication").lines().skip(1).toList()) {
        lines.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1));
      }
      return lines;
    }
  }

  @Override
  public void close() {
    servers.values().forEach(ServerLifecycle::close);
  }
}
