package io.github.multipaxos.replica.run;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Timers;
import io.github.multipaxos.wrapper.TimerTurn;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the turn that a leader proposes next (rule BD12). The protocol thread calls {@link
 * #next}, and the thread that applies calls {@link #afterTimers}.
 */
final class TimerProposals {

  /**
   * In so many turns, timers that were due before the process started get no trial. If a handler
   * has hung in a trial, a restart thus leads to a logged call, which an operator can fail.
   */
  private static final int FIRST_UNTRIED_TURNS = 100;

  /** Sessions and keys expire only in requests, so a long rest has empty turns at this distance. */
  private static final long LONGEST_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * After a longer time without a turn, the cost of the last repeats says nothing about new ones.
   */
  private static final long SAME_JOB_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final TimerPace pace;
  private final TimerGrowth growth;
  private final TimerTrial trials;
  private volatile @Nullable PaxosNode<?, ?> node;
  private volatile @Nullable CompletableFuture<Integer> trial;
  private volatile long startMillis;
  private volatile long backlogMillis = Timers.NONE;
  private volatile long pausedUntilNanos;
  private volatile long turnNanos;
  private long proposed;

  TimerProposals(TimerPace pace, TimerGrowth growth, TimerTrial trials) {
    this.pace = pace;
    this.growth = growth;
    this.trials = trials;
  }

  /** Takes the wall time at which the replica has started. */
  void setStart(long millis) {
    startMillis = millis;
  }

  void tryOn(PaxosNode<?, ?> node) {
    this.node = node;
  }

  /**
   * Called after a request has fired timers.
   *
   * @param backlogMillis the first deadline that it has left due, or {@link Timers#NONE}
   * @param pausedUntilNanos the time before which full tables allow no further timer
   */
  void afterTimers(long backlogMillis, long pausedUntilNanos) {
    this.backlogMillis = backlogMillis;
    this.pausedUntilNanos = pausedUntilNanos;
    if (trial != null) {
      trial = null;
    }
  }

  /** Returns the turn to propose now, if any. */
  Optional<TimerTurn> next(long nowNanos) {
    int size = pace.timers();
    boolean isPaused = growth.isSlowing() && nowNanos - pausedUntilNanos < 0;
    int due = isPaused ? 0 : fitting(size);
    if (due > 0 && !pace.isResting(nowNanos)) {
      int repeats = nowNanos - turnNanos < SAME_JOB_NANOS ? pace.repeats() : 1;
      proposed++;
      turnNanos = nowNanos;
      return Optional.of(new TimerTurn(due, repeats, pace.wantsHold()));
    } else if (proposed == 0 || nowNanos - turnNanos >= LONGEST_GAP_NANOS) {
      proposed++;
      turnNanos = nowNanos;
      return Optional.of(new TimerTurn(0, 0, /* holdsBack= */ true));
    }
    return Optional.empty();
  }

  /** Returns how many due timers the next turn may have, or 0 while their trial is under way. */
  private int fitting(int size) {
    int untried = Math.min(size, TimerTurns.UNTRIED_TIMERS);
    PaxosNode<?, ?> reader = node;
    boolean mayHaveHung = backlogMillis < startMillis && proposed < FIRST_UNTRIED_TURNS;
    if (size == untried || backlogMillis == Timers.NONE || mayHaveHung || reader == null) {
      return untried;
    }
    CompletableFuture<Integer> running = trial;
    if (running == null) {
      running = reader.read(Consistency.LOCAL, at -> measure(size, at));
      trial = running;
    }
    return running.isCompletedExceptionally() ? untried : running.getNow(0);
  }

  private int measure(int size, Moment at) {
    TimerTrial.Result result = trials.measure(size, pace.budgetNanos(), at);
    pace.afterTrial(result.nanos());
    return result.timers();
  }
}
