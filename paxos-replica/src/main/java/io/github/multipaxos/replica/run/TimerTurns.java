package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.replica.run.TimerFiring.Allowance;
import io.github.multipaxos.wrapper.TimerTurn;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets timers and commands take turns, from level 14 on (rule BD12). What a request may fire
 * follows from the log alone. {@link TimerPace} only decides what a leader puts there. The thread
 * that applies calls all methods except {@link #next}.
 */
final class TimerTurns implements TimerTurn.Taker {

  /** A request has to fire its timers without knowing their cost, so it fires few. */
  private static final int TIMERS_PER_COMMAND = 100;

  private static final Allowance OF_COMMAND = new Allowance(TIMERS_PER_COMMAND, 0);
  private static final Allowance NOTHING = new Allowance(0, 0);

  private final Transactions<?> transactions;
  private final TimerFiring firing;
  private final LongSupplier clock;
  private final TimerPace pace = new TimerPace();
  private @Nullable TimerTurn turn;
  private boolean isInForce;
  private boolean isHeldBack;
  private boolean measures = true;
  private volatile boolean proposesTurns;

  TimerTurns(Transactions<?> transactions, LongSupplier clock) {
    this.transactions = transactions;
    this.firing = transactions.firing();
    this.clock = clock;
  }

  /** Keeps to plain ticks, so that the outcome of a test does not depend on its machine's speed. */
  void ignoreCosts() {
    measures = false;
  }

  @Override
  public void onRequest(@Nullable TimerTurn given) {
    turn = given;
    isInForce = transactions.calls().hasTimerTurns();
    isHeldBack &= isInForce;
    firing.allow(allowance());
  }

  private Allowance allowance() {
    if (!isInForce || (turn != null && turn.isPlain())) {
      return Allowance.FIXED;
    } else if (turn == null) {
      return isHeldBack ? NOTHING : OF_COMMAND;
    }
    int least = isHeldBack || turn.holdsBack() ? 0 : TIMERS_PER_COMMAND;
    return new Allowance(Math.max(least, turn.timers()), turn.timers());
  }

  /** Runs the machine's {@code onTime}, which fires the timers, and notes what that has cost. */
  void around(Runnable onTime, Moment at) {
    if (!isInForce) {
      onTime.run();
      return;
    }
    if (measures && firing.allowance().timers() > 0 && firing.dueTimer(at) != null) {
      measure(onTime, at);
    } else {
      onTime.run();
    }
    isHeldBack = firing.hasLeftTimers() || (turn == null ? isHeldBack : turn.holdsBack());
    pace.afterRequest(turn == null, at.timeMillis());
  }

  private void measure(Runnable onTime, Moment at) {
    long before = transactions.timerCount();
    long began = clock.getAsLong();
    onTime.run();
    long ended = clock.getAsLong();
    if (firing.fired() > 0) {
      var work =
          new TimerPace.Work(
              firing.fired(),
              firing.repeated(),
              ended - began,
              before,
              transactions.timerCount(),
              transactions.nextDeadlineMillis());
      if (turn == null) {
        pace.afterCommand(work, at.timeMillis());
      } else {
        pace.afterTurn(work, at.timeMillis(), ended);
      }
    }
  }

  /** Returns when a tick must begin or end the holding back. Called after each slot. */
  long nextDeadlineMillis() {
    proposesTurns = measures && transactions.calls().hasTimerTurns();
    if (isHeldBack) {
      return pace.holdUntilMillis();
    }
    return pace.wantsHold() ? 0 : Timers.NONE;
  }

  @Override
  public boolean isHeldBack() {
    return isHeldBack;
  }

  @Override
  public void setHeldBack(boolean isHeldBack) {
    this.isHeldBack = isHeldBack;
  }

  @Override
  public Optional<TimerTurn> next() {
    return proposesTurns ? pace.next(clock.getAsLong()) : Optional.of(TimerTurn.PLAIN);
  }
}
