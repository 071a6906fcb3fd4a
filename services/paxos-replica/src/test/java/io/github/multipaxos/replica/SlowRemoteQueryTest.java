package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow typed queries of a remote client (rule BD4). Threads and sockets are the subject. */
class SlowRemoteQueryTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final AtomicInteger RUNS = new AtomicInteger();

  /** The runs up to this number go on until their tables throw. */
  private static final AtomicInteger SLOW_RUNS = new AtomicInteger();

  record State(Table<String, Long> rows) {}

  sealed interface Request {}

  record Put(String key) implements Request, Command<Reports, Integer> {
    @Override
    public Integer applyTo(Reports machine, Moment at) {
      if (key.equals("fatal")) {
        throw new InternalError("of the test");
      }
      machine.state().rows().put(key, 1L);
      return machine.state().rows().size();
    }
  }

  record Report(String padding) implements Request, Query<State, Integer> {
    @Override
    public Integer readFrom(State state, Moment at) {
      int run = RUNS.incrementAndGet();
      while (run <= SLOW_RUNS.get() && !state.rows().containsKey("absent")) {
        LockSupport.parkNanos(10_000_000);
      }
      return run;
    }
  }

  static final class Reports extends TableMachine<State, Request, Object> {}

  private final List<ClientServer> ports = new ArrayList<>();
  private Replicas cluster;

  private PaxosClient<Object, Object, Object> start(int size, int slowRuns, String... setting)
      throws IOException {
    RUNS.set(0);
    SLOW_RUNS.set(slowRuns);
    cluster = new Replicas(size, id -> new Reports());
    List<String> seeds = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      var port = ClientServer.builder(cluster.replica(id).endpoint()).bind("127.0.0.1");
      ports.add(cluster.own(port.port(Loopback.freePort()).start()));
      seeds.add("127.0.0.1:" + ports.get(id - 1).port());
    }
    return cluster.own(
        RemoteClient.builder(cluster.replica(1).endpoint().service())
            .options(ClientOptions.defaults().withTimeout(LONG).withTtl(LONG))
            .settings(Settings.of(setting.length == 0 ? Map.of() : Map.of(setting[0], setting[1])))
            .seeds(String.join(",", seeds))
            .start());
  }

  @AfterEach
  void close() {
    SLOW_RUNS.set(0);
    cluster.close();
  }

  private static CompletableFuture<Answer<Object>> report(
      PaxosClient<Object, Object, Object> client, int bytes) {
    return client.query(Consistency.LOCAL, new Report("x".repeat(bytes)), Duration.ofMinutes(2));
  }

  /** Waits until the one query counts as slow, and returns the member that runs it. */
  private int memberOfSlowQuery() {
    await().atMost(LONG).during(Duration.ofMillis(1500)).until(() -> RUNS.get() == 1);
    return IntStream.range(0, ports.size())
            .filter(it -> ports.get(it).requestsInFlight() > 0)
            .findAny()
            .orElseThrow()
        + 1;
  }

  @ParameterizedTest
  @CsvSource({"256, 0", "5, 1000000"})
  void queriesLeaveRoomForASessionAndItsCommands(int count, int bytes) throws IOException {
    var client = start(1, Integer.MAX_VALUE);
    var reports = IntStream.range(0, count).mapToObj(it -> report(client, bytes)).toList();
    await().atMost(LONG).until(() -> RUNS.get() > 0);

    assertThat(client.exec(new Put("k".repeat(bytes / 2)))).succeedsWithin(LONG).isEqualTo(1);

    assertThat(reports).noneMatch(CompletableFuture::isDone);
    SLOW_RUNS.set(0);
    assertThat(reports).allSatisfy(it -> assertThat(it).succeedsWithin(LONG));
  }

  @ParameterizedTest
  @ValueSource(strings = {"port", "node", "replica"})
  void isRepeatedIfItsMemberStopsInGoodOrder(String closed) throws IOException {
    var report = report(start(3, 1), 0);
    int member = memberOfSlowQuery();
    cluster.elect(member % 3 + 1);

    switch (closed) {
      case "port" -> ports.get(member - 1).close();
      case "node" -> cluster.node(member).close();
      default -> cluster.stop(member);
    }

    assertThat(report.thenApply(Answer::value)).succeedsWithin(LONG).isEqualTo(2);
  }

  @Test
  void isNotRepeatedIfItsMemberFails() throws IOException {
    var report = report(start(1, 1), 0);
    memberOfSlowQuery();

    var _ = cluster.replica(1).propose(new Put("fatal"));

    assertNotRepeated(report, "it has run for");
  }

  @Test
  void isNotRepeatedIfThatIsTurnedOff() throws IOException {
    var report = report(start(1, 1, "client.repeat-queries", "false"), 0);
    memberOfSlowQuery();

    ports.get(0).close();

    assertNotRepeated(report, "client.repeat-queries is false");
  }

  @Test
  @Tag("full")
  void isToldTheLimitThatHasEndedIt() throws IOException {
    assertNotRepeated(report(start(1, 1), 0), "fixed limit of 60 s");
  }

  private static void assertNotRepeated(CompletableFuture<?> report, String why) {
    assertThatThrownBy(report::join)
        .cause()
        .hasMessageContaining(why)
        .matches(it -> ((PaxosException) it).code().equals(ErrorCodes.QUERY_NOT_REPEATED));
    assertThat(RUNS).hasValue(1);
  }
}
