package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.client.timing.RequestType;
import io.github.multipaxos.client.timing.RequestType.Times;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The times of requests on the thread that applies, in virtual time. Only member 1 is slow. */
class TimedRequestsTest {

  private static final long MILLI = 1_000_000;

  record State(Table<String, String> rows, Deadlines<Long> alarms) {}

  sealed interface Request {}

  static final class Office extends TableMachine<State, Request, Object> {
    final LongConsumer spend;

    Office(LongConsumer spend) {
      this.spend = spend;
      onDue(State::alarms, (millis, at) -> spend.accept(millis));
    }
  }

  record Work(long millis, String secret) implements Request, Command<Office, Long> {
    @Override
    public Long applyTo(Office office, Moment at) {
      office.spend.accept(millis);
      office.state().rows.put(secret, secret);
      return at.slot();
    }
  }

  record Alarm(long millis) implements Request, Command<Office, Long> {
    @Override
    public Long applyTo(Office office, Moment at) {
      office.state().alarms.schedule(millis, at.timeMillis());
      return at.slot();
    }
  }

  record Fail(String code) implements Request, Command<Office, Long> {
    @Override
    public Long applyTo(Office office, Moment at) {
      if (code.equals("overflow") && !Thread.currentThread().getName().endsWith("stack")) {
        throw new StackOverflowError();
      }
      throw code.isEmpty()
          ? new IllegalStateException()
          : new RefusedException("no").withCode(code);
    }
  }

  private DrivenReplicas cluster;
  private int started;

  private void start(int size, Map<String, String> settings) {
    cluster =
        new DrivenReplicas(size, () -> ++started == 1 ? slow() : new Office(it -> {}), settings);
  }

  private Office slow() {
    return new Office(this::spend);
  }

  private void spend(long millis) {
    cluster.process(1).spend(millis * MILLI);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private RequestTimes times(int id) {
    return Ports.of(cluster.node(id)).times();
  }

  private Times total(int id, String type) {
    return times(id).applied(type).total();
  }

  private Map<String, Long> outcomes(int id, String type) {
    return times(id).applied(type).tallies().stream()
        .filter(it -> it.count() > 0)
        .collect(
            Collectors.toMap(
                it -> it.outcome().label() + " " + it.code(), RequestType.Tally::count));
  }

  /** Proposes the commands at once, and waits until all have ended in any way. */
  private void send(Object... commands) {
    Stream.of(commands).map(cluster.replica(1)::propose).toList().forEach(TimedRequestsTest::await);
  }

  private static void await(CompletableFuture<?> result) {
    result.handle((any, failure) -> true).join();
  }

  private static List<String> linesOf(Runnable action) {
    List<String> lines = new ArrayList<>();
    Supplier<Boolean> task =
        () -> {
          action.run();
          return true;
        };
    AsyncLogger.diverted(lines::add, task);
    return lines.stream().filter(it -> it.contains(" type=")).toList();
  }

  @Test
  void keepsTheTimeOfRunningApartFromTheWaitAtTheMemberThatTookTheRequest() {
    start(3, Map.of());

    send(new Work(30, "a"), new Fail("NO"), new Keyed("key", 1000, new Work(10, "b"), null));
    cluster.rest();

    assertThat(total(1, "Work"))
        .extracting(Times::runs, Times::runningNanos, Times::maxNanos, Times::waits)
        .containsExactly(2L, 40 * MILLI, 30 * MILLI, 2L);
    assertThat(total(1, "Fail").runningNanos()).isZero();
    assertThat(total(1, "Fail").waitingNanos()).isBetween(30 * MILLI, 200 * MILLI);
    assertThat(total(2, "Work")).isEqualTo(new Times(2, 0, 0, 0, 0));
  }

  @Test
  void countsEachOutcomeOnceAndCapsTheCodes() {
    start(1, Map.of());

    send(new Fail(""), new Fail("overflow"), new Fail("C0"));
    send(IntStream.range(0, 40).mapToObj(it -> new Fail("C" + it)).toArray());

    assertThat(outcomes(1, "Fail"))
        .containsAllEntriesOf(
            Map.of(
                "failed none", 1L, "refused overflow", 1L, "refused C0", 2L, "refused other", 25L))
        .hasSize(18);
    assertThat(total(1, "Fail").runs()).isEqualTo(43);
  }

  @Test
  void doesNotBlameACommandForTheTimersAndReadsBeforeIt() {
    start(1, Map.of());

    send(new Alarm(50), new Work(1, "a"));
    await(cluster.replica(1).read(state -> slowly(70)));
    await(cluster.replica(1).read(state -> 1 / slowly(0)));
    send(new Work(1, "b"));

    assertThat(total(1, "paxos:timers")).isEqualTo(new Times(1, 50 * MILLI, 50 * MILLI, 0, 0));
    assertThat(total(1, "paxos:read").runningNanos()).isEqualTo(70 * MILLI);
    assertThat(outcomes(1, "paxos:read")).isEqualTo(Map.of("success none", 1L, "failed none", 1L));
    assertThat(total(1, "Work").runningNanos()).isEqualTo(2 * MILLI);
  }

  private int slowly(int millis) {
    spend(millis);
    return millis;
  }

  @Test
  void logsASlowRequestWithoutItsContentAndSaysHowManyItHasLeftOut() {
    start(1, Map.of("slow-request-threshold", "100ms"));
    List<Object> slots = new ArrayList<>();

    List<String> lines =
        linesOf(
            () -> {
              send(new Work(90, "secret"));
              slots.add(cluster.propose(1, new Work(150, "secret")));
              send(new Work(150, "secret"), new Fail("NO"));
              send(new Work(150, "secret"));
              cluster.driver.advance(Duration.ofSeconds(10));
              send(new Work(200, "secret"));
            });

    assertThat(lines).hasSize(2).noneMatch(it -> it.contains("secret"));
    assertThat(lines.get(0))
        .matches(
            "WARN a request has run long type=Work thread=apply slot="
                + slots.get(0)
                + " waiting=\\d+ms running=150ms outcome=success cluster=\\S+ omitted=0");
    assertThat(lines.get(1)).contains("type=Work", "running=200ms", "omitted=2");
  }

  @Test
  void logsNothingWithAThresholdOfZero() {
    start(1, Map.of("slow-request-threshold", "0"));

    assertThat(linesOf(() -> send(new Work(1500, "a")))).isEmpty();
    assertThat(total(1, "Work").runs()).isOne();
  }

  @Test
  void leavesOutTheReplayOfTheLog() {
    start(1, Map.of());
    assertThat(linesOf(() -> send(new Alarm(1100), new Work(1100, "a")))).hasSize(2);

    List<String> lines =
        linesOf(
            () -> {
              cluster.start(1, this::slow);
              cluster.rest();
              send(new Work(5, "b"));
            });

    assertThat(cluster.<State>replica(1).read(it -> it.rows.size()).join()).isEqualTo(2);
    assertThat(lines).isEmpty();
    assertThat(total(1, "paxos:timers").runs()).isZero();
    assertThat(total(1, "Work").runs()).isOne();
  }

  @Test
  void leavesOutTheTrialsOfAFullMember() {
    start(1, Map.of("tables.max-bytes", "1"));
    send(new Work(0, "a"));
    cluster.rest();

    assertThat(Desk.codeOf(cluster.replica(1).propose(new Work(7, "b")))).isEqualTo("STATE_FULL");
    send(new Work(3, "a"));

    assertThat(total(1, "Work"))
        .extracting(Times::runs, Times::runningNanos)
        .containsExactly(2L, 3 * MILLI);
  }

  @Test
  void forgetsTheRecentTimesAfterFiveMinutes() {
    start(1, Map.of());
    RequestType work = times(1).applied("Work");

    send(new Work(40, "a"));
    cluster.driver.advance(Duration.ofMinutes(3));
    send(new Work(2, "a"));
    Times both = times(1).recent(work);
    cluster.driver.advance(Duration.ofMinutes(3));

    assertThat(both).extracting(Times::runs, Times::maxNanos).containsExactly(2L, 40 * MILLI);
    assertThat(times(1).recent(work))
        .extracting(Times::runs, Times::maxNanos)
        .containsExactly(1L, 2 * MILLI);
    assertThat(work.total().runs()).isEqualTo(2);
  }

  @Test
  void namesTheVariantsOfARecordMachine() {
    record Count(long value) {}
    class Plain extends RecordMachine<Count, Request, Long> {
      Plain() {
        super(new Count(0));
      }

      @Override
      public Long apply(Request request, Moment at) {
        if (request instanceof Fail fail) {
          throw new RefusedException("no").withCode(fail.code);
        }
        return (long) slowly(4);
      }
    }
    cluster = new DrivenReplicas(1, Plain::new);

    send(new Alarm(0), new Fail("NO"));

    assertThat(total(1, "Alarm").runningNanos()).isEqualTo(4 * MILLI);
    assertThat(outcomes(1, "Fail")).isEqualTo(Map.of("refused NO", 1L));
  }
}
