package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers beside commands, whose calls cost virtual time. */
class TimerTurnsTest {

  private static final long MICROSECOND = 1000;

  /** What the handler of a timer schedules next. */
  enum Then {
    NOTHING,
    NOW,
    FIXED_DELAY,
    FIXED_RATE,
    EACH_SECOND,
    OTHER_KEY,
    /** Like {@link #NOW}, and adds a row of 20 kB. */
    APPEND,
    /** Adds a row, and asks for a retry in five seconds. */
    RETRY,
    THROW
  }

  record Plan(Then then, long dueMillis, long micros, long left) {}

  record State(Table<Long, Plan> plans, Deadlines<Long> timers, Table<Long, String> lines) {}

  sealed interface Order {}

  record Start(long firstKey, int count, long inMillis, Then then, long micros, long times)
      implements Order {}

  record Cancel(long key) implements Order {}

  record CancelBelow(long key) implements Order {}

  record Clear() implements Order {}

  /** Returns how many timers there are. */
  record Count() implements Order {}

  static final class Jobs extends TableMachine<State, Order, Integer> {
    private final LongConsumer spend;

    Jobs(LongConsumer spend) {
      this.spend = spend;
      onDue(State::timers, this::onDue);
    }

    private void onDue(long key, Moment at) {
      Plan plan = state().plans().remove(key);
      spend.accept(plan.micros * MICROSECOND);
      switch (plan.then) {
        case Then.APPEND -> state().lines().put(plan.left, "x".repeat(20_000));
        case Then.RETRY -> {
          state().lines().put(key, "undone");
          throw new RefusedException("the outbox is full").withRetryAfter(Duration.ofSeconds(5));
        }
        case Then.THROW -> throw new IllegalStateException("a bug");
        default -> {}
      }
      long due =
          switch (plan.then) {
            case FIXED_RATE -> plan.dueMillis + 1;
            case EACH_SECOND -> plan.dueMillis + 1000;
            case FIXED_DELAY -> at.timeMillis() + 1;
            default -> at.timeMillis();
          };
      if (plan.then != Then.NOTHING && plan.left > 1) {
        plan(
            plan.then == Then.OTHER_KEY ? -key : key,
            new Plan(plan.then, due, plan.micros, plan.left - 1));
      }
    }

    private void plan(long key, Plan plan) {
      state().plans().put(key, plan);
      state().timers().schedule(key, plan.dueMillis);
    }

    @Override
    public Integer apply(Order order, Moment at) {
      spend.accept(1000 * MICROSECOND);
      switch (order) {
        case Start it -> {
          for (long key = it.firstKey; key < it.firstKey + it.count; key++) {
            plan(key, new Plan(it.then, at.timeMillis() + it.inMillis, it.micros, it.times));
          }
        }
        case Cancel it -> state().timers().cancel(it.key);
        case CancelBelow it ->
            state().plans().headMap(it.key).keySet().forEach(state().timers()::cancel);
        case Clear _ -> state().lines().clear();
        case Count _ -> {}
      }
      return state().timers().size();
    }
  }

  private DrivenReplicas cluster;
  private Jobs leading;
  private long answers;
  private long answerNanos;
  private long longestGapNanos;

  /** Only the calls of member 1, which leads, take time, since all members share one clock. */
  private void start(int size) {
    start(size, Map.of());
  }

  private void start(int size, Map<String, String> settings) {
    cluster = new DrivenReplicas(size, () -> new Jobs(nanos -> {}), settings);
    cluster.start(1, () -> leading = new Jobs(nanos -> cluster.process(1).spend(nanos)));
    cluster.rest();
    cluster.driver.elect(1);
    cluster.rest();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void keepCalling() {
    var _ =
        cluster
            .replica(1)
            .propose(new Count())
            .thenRun(
                () -> {
                  answers++;
                  longestGapNanos = Math.max(longestGapNanos, cluster.driver.nanos() - answerNanos);
                  answerNanos = cluster.driver.nanos();
                  keepCalling();
                });
  }

  /** A call that has failed is not repeated, so the time since the last answer counts too. */
  private Duration longestGap() {
    return Duration.ofNanos(Math.max(longestGapNanos, cluster.driver.nanos() - answerNanos));
  }

  private long answersInThreeSeconds() {
    answers = 0;
    longestGapNanos = 0;
    cluster.driver.advance(Duration.ofSeconds(3));
    return answers;
  }

  @ParameterizedTest
  @CsvSource({
    "NOW, 1, 100",
    "NOW, 1, 5000",
    "NOW, 60, 200",
    "NOW, 300, 200",
    "FIXED_DELAY, 1, 5000",
    "FIXED_RATE, 1, 2000",
    "OTHER_KEY, 1, 500",
    "NOTHING, 1000, 5000"
  })
  void commandsKeepHalfOfTheirRate(Then then, int count, long micros) {
    start(1);
    keepCalling();
    keepCalling();
    long alone = answersInThreeSeconds();

    cluster.propose(1, new Start(1, count, 5, then, micros, Long.MAX_VALUE));

    assertThat(answersInThreeSeconds()).isBetween(alone / 2, alone * 9 / 10);
    assertThat(longestGap()).isLessThan(Duration.ofMillis(600));
  }

  @ParameterizedTest
  @CsvSource({"NOTHING, 600, 1", "NOW, 1, 600"})
  void timersKeepATenthOfTheTimeBehindALongQueueOfCommands(Then then, int count, long times) {
    start(1);
    for (int callers = 0; callers < 400; callers++) {
      keepCalling();
    }

    cluster.propose(1, new Start(1, count, 5, then, 1000, times));

    assertThat(answersInThreeSeconds()).as("commands of a millisecond").isGreaterThan(1500);
    assertThat(answersInThreeSeconds()).isGreaterThan(1500);
    assertThat(cluster.propose(1, new Count())).isEqualTo(0);
  }

  /** The slower tick is that of a further group. */
  @ParameterizedTest
  @CsvSource({"20ms, 500, 1100", "100ms, 100, 1100", "100ms, 250, 2000", "50ms, 1000, 500"})
  void periodicTimersGetTheTimeThatCommandsDoNotUse(String tick, int count, long micros) {
    start(1, Map.of("tick", tick, "heartbeat", "500ms", "election-timeout", "2s"));
    cluster.propose(1, new Start(1, count, 5, Then.EACH_SECOND, micros, Long.MAX_VALUE));
    var load =
        OpenLoad.start(
            cluster.driver,
            50,
            Duration.ofSeconds(5),
            any -> cluster.replica(1).propose(new Count()));

    cluster.driver.advance(Duration.ofSeconds(20));
    load.stop();

    assertThat(lateMillis()).isLessThan(1000);
  }

  @Test
  void jobsThatCommandsBeginGetTheTimeThatThoseDoNotUse() {
    start(1);
    long[] key = {0};
    var load =
        OpenLoad.start(
            cluster.driver,
            83,
            Duration.ofSeconds(5),
            any ->
                cluster
                    .replica(1)
                    .propose(new Start(key[0]++, 1, 1000, Then.EACH_SECOND, 2000, 3)));

    cluster.driver.advance(Duration.ofSeconds(20));
    load.stop();

    assertThat(lateMillis()).isLessThan(1000);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 207, 214})
  void cancellingTheTriedTimersDoesNotEnlargeATurn(int afterMillis) {
    start(1);
    var _ = cluster.replica(1).propose(new Start(1, 50_000, 5, Then.NOTHING, 10, 1));
    cluster.propose(1, new Start(100_000, 1000, 50, Then.NOTHING, 5000, 1));
    keepCalling();
    cluster.driver.advance(Duration.ofMillis(afterMillis));

    cluster.propose(1, new CancelBelow(100_000));

    assertThat(answersInThreeSeconds()).isPositive();
    assertThat(longestGap()).isLessThan(Duration.ofMillis(600));
  }

  @Test
  void timersLeaveTheTimeOfPacedWritersToTheMemberThatLags() {
    cluster = new DrivenReplicas(3, () -> new Jobs(_ -> {}));
    // Only timers take the leader's time, so its commands never count as busy.
    cluster.start(1, () -> new Jobs(nanos -> cluster.process(1).spend(nanos - 1000 * MICROSECOND)));
    cluster.rest();
    cluster.driver.elect(1);
    cluster.rest();
    var load =
        OpenLoad.start(
            cluster.driver,
            600,
            Duration.ofSeconds(5),
            any -> cluster.replica(1).propose(new Count()));
    cluster.driver.advance(Duration.ofSeconds(10));
    cluster.start(3, () -> new Jobs(nanos -> cluster.process(3).spend(3 * nanos / 2)));
    cluster.driver.advance(Duration.ofSeconds(3));
    int before = (Integer) cluster.propose(1, new Start(1, 2000, 5, Then.NOTHING, 6000, 1));
    assertThat(cluster.node(1).details().pacingMember()).isPresent();

    cluster.driver.advance(Duration.ofSeconds(5));

    assertThat(cluster.node(1).details().pacingMember()).isPresent();
    load.stop();
    int left = cluster.driver.await(cluster.<State>replica(1).read(it -> it.timers().size()));
    assertThat(before - left).as("timers of 5 ms in about a third of 5 s").isBetween(250, 400);
  }

  private long lateMillis() {
    long next =
        cluster.driver.await(
            cluster.<State>replica(1).read(it -> it.timers().nextDeadlineMillis()));
    return cluster.driver.await(cluster.node(1).read(Consistency.LOCAL, Moment::timeMillis)) - next;
  }

  @Test
  void timersThatAskForARetryDelayNoOther() {
    start(1);
    cluster.propose(1, new Start(1, 10_000, 0, Then.RETRY, 1, 1));
    cluster.propose(1, new Start(20_000, 1, 0, Then.NOTHING, 1, 1));

    cluster.driver.advance(Duration.ofSeconds(1));

    assertThat(cluster.propose(1, new Count())).isEqualTo(10_000);
    assertThat(lines()).isZero();
    assertThat(cluster.warnings(1, NodeWarning.TIMERS_PARKED)).isEmpty();
  }

  @Test
  void aTrialGoesOnBehindHandlersThatThrowAndCountsNoFailure() {
    start(1);
    cluster.propose(1, new Start(1, 2000, 0, Then.THROW, 1, 1));
    cluster.propose(1, new Start(20_000, 1, 0, Then.NOTHING, 1, 1));

    cluster.driver.advance(Duration.ofMillis(500));

    assertThat(cluster.propose(1, new Count())).isEqualTo(2000);
    assertThat(Transactions.of(leading).warnings().failures())
        .singleElement()
        .satisfies(it -> assertThat(it.count()).isEqualTo(2000));
  }

  @Test
  void timersGoOnSoonAfterATurnInWhichTheProcessWasSuspended() {
    start(1);
    cluster.propose(1, new Start(1, 1, 100, Then.NOTHING, 60_000_000, 1));
    cluster.propose(1, new Start(2, 1, 5000, Then.NOTHING, 10, 1));

    cluster.driver.advance(Duration.ofSeconds(75));

    assertThat(cluster.<State>replica(1).read(it -> it.timers().size()).join()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"NOTHING, 3000", "NOW, 1"})
  void costlyTimersBehindCheapOnesHoldUpNoCommandForLong(Then cheap, int count) {
    start(1);
    cluster.propose(1, new Start(1, count, 1000, cheap, 1, Long.MAX_VALUE));
    cluster.propose(1, new Start(10_000, 400, 1300 - count / 10, Then.NOTHING, 20_000, 1));
    answerNanos = cluster.driver.nanos();
    keepCalling();

    cluster.driver.advance(Duration.ofSeconds(40));

    assertThat(longestGap()).isLessThan(Duration.ofMillis(700));
    assertThat((int) cluster.propose(1, new Count())).isLessThanOrEqualTo(1);
  }

  @Test
  void anEndlessTimerAddsLittleToFullTablesAndGoesOnWhenThereIsRoom() {
    start(1);
    cluster.start(1, () -> new Jobs(nanos -> {}), Map.of("tables.max-bytes", "4MiB"));
    cluster.rest();
    cluster.propose(1, new Start(1, 1, 0, Then.APPEND, 0, 2000));

    cluster.driver.advance(Duration.ofMinutes(5));

    assertThat(lines()).isBetween(200, 500);
    assertThat(cluster.warnings(1, NodeWarning.TIMERS_OVERDUE)).hasSize(1);
    cluster.propose(1, new Clear());
    cluster.driver.advance(Duration.ofSeconds(2));
    assertThat(lines()).isBetween(200, 400);
  }

  private int lines() {
    return cluster.driver.await(cluster.replica(1).read(it -> ((State) it).lines().size()));
  }

  @Test
  void aFiniteJobKeepsItsSpeedBesideCommands() {
    start(1);
    keepCalling();

    cluster.propose(1, new Start(1, 1, 0, Then.NOW, 10, 20_000));
    cluster.driver.advance(Duration.ofSeconds(2));

    assertThat(cluster.propose(1, new Count())).isEqualTo(0);
  }

  @Test
  void aCostlyJobDoesNotGetTheRepeatsOfAnEarlierCheapOne() {
    start(1);
    cluster.propose(1, new Start(1, 1, 0, Then.NOW, 1, Long.MAX_VALUE));
    cluster.driver.advance(Duration.ofSeconds(1));
    cluster.propose(1, new Cancel(1));
    cluster.propose(1, new Start(2, 1, 5000, Then.NOW, 20_000, Long.MAX_VALUE));
    cluster.driver.advance(Duration.ofMillis(5100));
    answerNanos = cluster.driver.nanos();

    cluster.propose(1, new Count());

    assertThat(longestGap()).isLessThan(Duration.ofMillis(100));
  }

  @Test
  void aFiniteJobGetsMuchOfAnIdleMember() {
    start(1);

    cluster.propose(1, new Start(1, 1, 0, Then.NOW, 50, 20_000));
    cluster.driver.advance(Duration.ofMillis(2500));

    assertThat(cluster.propose(1, new Count())).isEqualTo(0);
  }

  @Test
  void aCommandFiresTheDueTimersFirstBesideACheapEndlessOne() {
    start(1);
    cluster.propose(1, new Start(1, 1, 0, Then.NOW, 10, Long.MAX_VALUE));

    for (int i = 0; i < 50; i++) {
      cluster.propose(1, new Start(2, 30, 0, Then.NOTHING, 10, 1));

      assertThat(cluster.propose(1, new Count())).isEqualTo(1);
    }
  }

  @Test
  void commandsFireTimersAgainWhenACostlyOneHasEnded() {
    start(1);
    cluster.propose(1, new Start(1, 1, 0, Then.FIXED_DELAY, 5000, Long.MAX_VALUE));
    for (int i = 0; i < 20; i++) {
      cluster.propose(1, new Count());
    }
    cluster.propose(1, new Start(2, 1, 0, Then.NOTHING, 10, 1));
    assertThat(cluster.propose(1, new Cancel(1))).isEqualTo(1);
    cluster.driver.advance(Duration.ofSeconds(2));

    cluster.propose(1, new Start(2, 1, 0, Then.NOTHING, 10, 1));

    assertThat(cluster.propose(1, new Count())).isEqualTo(0);
  }

  @Test
  void commandsCannotAddTimersFasterThanTheyFire() {
    start(1);
    cluster.propose(1, new Start(1, 200, 0, Then.NOTHING, 10, 1));
    long[] key = {1000};
    var load =
        OpenLoad.start(
            cluster.driver,
            100,
            Duration.ofSeconds(5),
            any -> cluster.replica(1).propose(new Start(key[0] += 7, 7, 0, Then.NOTHING, 1000, 1)));

    cluster.driver.advance(Duration.ofSeconds(15));
    load.stop();

    assertThat((int) cluster.propose(1, new Count())).isLessThan(700);
  }

  @Test
  void aSnapshotSaysThatCommandsFireNoTimers() {
    start(3);
    keepCalling();
    cluster.propose(1, new Start(1, 1, 0, Then.FIXED_RATE, 2000, 1000));
    cluster.driver.advance(Duration.ofSeconds(1));
    var _ = cluster.node(2).snapshot().join();
    cluster.driver.advance(Duration.ofMillis(100));

    cluster.start(2, () -> new Jobs(nanos -> {}));
    cluster.rest();

    assertThat(cluster.failed()).isEmpty();
    assertThat(cluster.propose(2, new Count())).isEqualTo(0);
  }

  @Test
  void aReplayDoesNotWarnOfATimerThatWasCancelledSince() {
    start(1);
    var withoutSnapshots = Map.of("snapshot-bytes", "2GiB");
    cluster.start(1, () -> new Jobs(nanos -> cluster.process(1).spend(nanos)), withoutSnapshots);
    cluster.rest();
    cluster.propose(1, new Start(42, 1, 0, Then.NOW, 50_000, Long.MAX_VALUE));
    cluster.driver.advance(Duration.ofSeconds(70));
    cluster.propose(1, new Cancel(42));
    cluster.driver.advance(Duration.ofSeconds(40));
    List<Boolean> warns = new ArrayList<>();

    cluster.start(1, () -> new Jobs(nanos -> warns.add(isStalled())), withoutSnapshots);
    cluster.rest();

    assertThat(warns.size()).isGreaterThan(500);
    assertThat(warns.contains(true)).isFalse();
  }

  private boolean isStalled() {
    return !cluster.warnings(1, NodeWarning.TIMER_STALLED).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"NOW, true", "FIXED_RATE, true", "FIXED_DELAY, false"})
  void aTimerThatStaysDueForAMinuteIsNamedUntilItIsCancelled(Then then, boolean staysDue) {
    start(1);
    cluster.propose(1, new Start(42, 1, 0, then, 20_000, Long.MAX_VALUE));
    cluster.driver.advance(Duration.ofSeconds(58));
    assertThat(cluster.warnings(1, NodeWarning.TIMER_STALLED)).isEmpty();

    cluster.driver.advance(Duration.ofSeconds(4));

    assertThat(cluster.warnings(1, NodeWarning.TIMER_STALLED))
        .hasSize(staysDue ? 1 : 0)
        .allMatch(it -> it.contains("State.timers with the key 42"));
    cluster.propose(1, new Cancel(42));
    cluster.rest();
    assertThat(cluster.warnings(1, NodeWarning.TIMER_STALLED)).isEmpty();
  }
}
