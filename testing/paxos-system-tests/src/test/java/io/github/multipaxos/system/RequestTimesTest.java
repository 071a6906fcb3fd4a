package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What an operator sees of the requests of a replica on a host. */
@Isolated("it captures the log")
class RequestTimesTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Semaphore GO_ON = new Semaphore(0);

  record State(Table<String, Long> rows) {}

  sealed interface Request {}

  static final class Shop extends TableMachine<State, Request, Object> {
    long count(String name) {
      return state().rows.merge(name, 1L, Long::sum);
    }
  }

  record Put(String name) implements Request, Command<Shop, Long> {
    @Override
    public Long applyTo(Shop shop, Moment at) {
      return shop.count(name);
    }
  }

  record Get(String name) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      if (name.isEmpty()) {
        throw new RefusedException("no name").withCode("NO_NAME");
      }
      return state.rows.get(name) + 1;
    }
  }

  /** Uses no table, so nothing ends it. */
  record Hang(String name) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      GO_ON.acquireUninterruptibly();
      return 0L;
    }
  }

  private final String status = "127.0.0.1:" + Loopback.freePort();
  private Replica<State, Request, Object> replica;

  @BeforeEach
  void start(@TempDir Path data) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "development",
            true,
            "data",
            data,
            "segment-bytes",
            "1m",
            "status.listen",
            status,
            "slow-request-threshold",
            "1h");
    replica = Replica.start(new Shop(), Settings.of(settings));
    replica.propose(new Put("Annabel"), MINUTE).join();
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private String get(String path) throws IOException {
    try (InputStream in = URI.create("http://" + status + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private Long ask(Query<State, Long> query, Duration timeout) {
    return replica.client().call(query, CallOptions.defaults().withTimeout(timeout)).join().value();
  }

  @Test
  void aQueryThatOutlastsItsTimeoutIsNamedWhileItStillRuns() throws IOException {
    var registry = new SimpleMeterRegistry();
    ask(new Get("Annabel"), MINUTE);
    List<String> lines = new ArrayList<>();
    NodeMetrics metrics = NodeMetrics.bind(replica.node(), registry);
    try (metrics;
        var log = CapturedLog.begin()) {
      var timer = registry.get("paxos.requests.running").tag("type", "Hang").functionTimer();
      double atTimeout;
      try {
        assertThatThrownBy(() -> ask(new Hang("Annabel"), Duration.ofSeconds(1)));
        await().atMost(MINUTE).until(() -> timer.count() > 0);
        atTimeout = timer.totalTime(TimeUnit.NANOSECONDS);
        await().atMost(MINUTE).until(() -> lines.addAll(log.take()) && hasHang(lines));

        assertThat(lines)
            .anyMatch(
                it ->
                    it.matches(
                        ".* type=Hang thread=pool slot=\\d+ waiting=\\d+ms running=\\d+ms outcome=timeout .*"))
            .noneMatch(it -> it.contains("Annabel"));
        assertThat(get("/status.txt"))
            .containsPattern("\nREQUEST +THREAD +COUNT +SHARE +MEAN +MAX +MEAN WAIT\n")
            .containsPattern("\nPut +apply +1 +\\d+% ")
            .containsPattern("\nHang +pool +1 +\\d+% +[\\d.,]+ ms +[\\d.,]+ ms ")
            .containsPattern("\nGet +pool +1 ");
        assertThat(get("/status"))
            .containsPattern(
                "\"type\":\"Hang\",\"thread\":\"pool\",\"count\":1,\"share\":[\\d.]+,\"meanMicros\":[1-9]");
        assertThat(get("/metrics"))
            .containsPattern("paxos_requests_running_seconds_count\\{.*group=.main.*Hang.* 1\n")
            .containsPattern("paxos_requests_waiting_seconds_count\\{.*group=.main.*Put.* 1\n");
      } finally {
        GO_ON.release();
      }

      await().atMost(MINUTE).until(() -> timer.totalTime(TimeUnit.NANOSECONDS) > atTimeout);
      assertThat(timer.count()).isOne();
    }
  }

  private static boolean hasHang(List<String> lines) {
    return lines.stream().anyMatch(it -> it.contains("type=Hang"));
  }

  @Test
  void anOwnRegistryGetsTheOutcomesThatAreFirstSeenAfterBinding() {
    var registry = new SimpleMeterRegistry();
    HostMetrics metrics = HostMetrics.bind(replica.host(), registry);
    try (metrics) {
      ask(new Get("Annabel"), MINUTE);
      assertThatThrownBy(() -> ask(new Get(""), MINUTE));
      assertThatThrownBy(() -> ask(new Get("nobody"), MINUTE));

      assertThat(count(registry, "success", "none")).isOne();
      assertThat(count(registry, "refused", "NO_NAME")).isOne();
      assertThat(count(registry, "failed", "none")).isOne();
    }
    assertThat(registry.getMeters()).isEmpty();
  }

  private static double count(SimpleMeterRegistry registry, String outcome, String code) {
    return registry
        .get("paxos.requests")
        .tags("group", "main", "type", "Get", "thread", "pool", "outcome", outcome, "code", code)
        .functionCounter()
        .count();
  }
}
