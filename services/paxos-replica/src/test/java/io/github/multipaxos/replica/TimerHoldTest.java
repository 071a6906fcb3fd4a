package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TimerTurnsTest.Jobs;
import io.github.multipaxos.replica.TimerTurnsTest.Start;
import io.github.multipaxos.replica.TimerTurnsTest.Then;
import io.github.multipaxos.replica.bounds.LoneCalls;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.timers.TimerTurns;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.TimerTurn;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a leader asks to hold timers back (rule BD12). The test decides the order of the log. */
class TimerHoldTest {

  private long nanos;
  private long slot;
  private final Jobs jobs = new Jobs(spent -> nanos += spent);
  private final TimerTurns turns = new TimerTurns(Transactions.of(jobs), () -> nanos, () -> false);

  private void startJob(Then then, long micros) {
    var served = new ServedMachine<>(jobs, MachineTypes.of(jobs));
    Calls lone = new LoneCalls(true, true);
    Object withTurns =
        Proxy.newProxyInstance(
            Calls.class.getClassLoader(),
            new Class<?>[] {Calls.class},
            (_, method, arguments) ->
                method.getName().equals("hasTimerTurns") ? true : method.invoke(lone, arguments));
    served.apply(new Start(1, 1, 1, then, micros, Long.MAX_VALUE), new Moment(++slot, 0, 1));
    Transactions.of(jobs).calls().attach((Calls) withTurns, false);
  }

  /** Applies a slot at this time. A null stands for a command. */
  private void applyAt(long millis, TimerTurn... requests) {
    nanos = Math.max(nanos, millis * 1_000_000);
    Moment at = new Moment(++slot, millis, 1);
    for (TimerTurn request : requests) {
      turns.onRequest(request);
      turns.around(() -> jobs.onTime(at), at);
    }
    var _ = turns.nextDeadlineMillis();
  }

  private void commandAt(long millis) {
    applyAt(millis, new TimerTurn[] {null});
  }

  private TimerTurn nextTurn() {
    return turns.next().orElseThrow();
  }

  @Test
  void holdsACostlyJobUntilItsNextTurnHoweverLateThatIs() {
    startJob(Then.FIXED_DELAY, 400_000);
    commandAt(10);
    commandAt(410);
    applyAt(810, nextTurn());
    assertThat(turns.isHeldBack()).isTrue();

    commandAt(3000);
    applyAt(3001, nextTurn());

    assertThat(turns.isHeldBack()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"50, false", "200, true"})
  void holdsAJobAfterOneStepOnlyIfThatWasVeryCostly(long millis, boolean holds) {
    startJob(Then.FIXED_DELAY, millis * 1000);

    commandAt(10);

    assertThat(nextTurn().holdsBack()).isEqualTo(holds);
  }

  @Test
  void turnsThatTakeNearlyATickGetMoreThanEverySecondOne() {
    startJob(Then.FIXED_DELAY, 47_000);
    var _ = turns.nextDeadlineMillis();
    int fired = 0;

    for (long millis = 50; millis <= 3000; millis += 50) {
      nanos = millis * 1_000_000;
      TimerTurn turn = turns.next().orElse(null);
      if (turn != null && turn.timers() > 0) {
        applyAt(millis, turn);
        fired++;
      }
    }

    assertThat(fired).isEqualTo(40);
  }

  @Test
  void holdsACheapJobOnlyIfACommandHasTakenItsTurn() {
    startJob(Then.NOW, 10);
    var withRepeats = new TimerTurn(1, 100, false);
    applyAt(10, withRepeats, null);
    commandAt(500);
    assertThat(nextTurn().holdsBack()).isFalse();

    applyAt(1000, null, withRepeats);

    assertThat(nextTurn().holdsBack()).isTrue();
  }
}
