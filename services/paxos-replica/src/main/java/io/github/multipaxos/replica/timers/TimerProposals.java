package io.github.multipaxos.replica.timers;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Timers;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.replica.transaction.TimerFiring.Allowance;
import io.github.multipaxos.wrapper.TimerTurn;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the turn that a leader proposes next (rule BD12). The protocol thread calls {@link
 * #next}, and the thread that applies reports what has fired.
 */
public final class TimerProposals {

  /** Sessions and keys expire only in requests, so a long rest has empty turns at this distance. */
  private static final long LONGEST_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final TimerPace pace;
  private final TimerGrowth growth;
  private final TimerTrial trials;
  private volatile @Nullable PaxosNode<?, ?> node;
  private volatile @Nullable CompletableFuture<TimerTrial.Result> trial;
  private volatile long backlogMillis = Timers.NONE;

  /** How many timers the last request has left without advancing. */
  private volatile int jobs;

  private volatile boolean countsJobs;
  private volatile boolean isHeldBack;
  private volatile boolean wasTriedWhileHeld;
  private volatile long pausedUntilNanos;
  private volatile long turnNanos;
  private volatile boolean hasProposed;
  private boolean isFirst = true;

  /** The last slot that was chosen when the next turn became ready; 0 until then. */
  private long awaitedSlot;

  TimerProposals(TimerPace pace, TimerGrowth growth, TimerTrial trials) {
    this.pace = pace;
    this.growth = growth;
    this.trials = trials;
  }

  public void tryOn(PaxosNode<?, ?> node) {
    this.node = node;
  }

  /**
   * Called after a request has fired timers.
   *
   * @param backlogMillis the first deadline that it has left due, or {@link Timers#NONE}
   * @param pausedUntilNanos the time before which full tables allow no further timer
   */
  void afterTimers(boolean isTurn, int jobs, long backlogMillis, long pausedUntilNanos) {
    if (isTurn || jobs == 0) {
      trial = null;
    }
    this.jobs = jobs;
    this.backlogMillis = backlogMillis;
    this.pausedUntilNanos = pausedUntilNanos;
  }

  /** Drops the trial of work that is gone. After an own turn, the next trial awaits no tick. */
  void afterSlot(boolean hasWork, boolean countsJobs, boolean isHeldBack) {
    this.countsJobs = countsJobs;
    this.isHeldBack = isHeldBack;
    if (!hasWork) {
      afterTimers(/* isTurn= */ true, 0, Timers.NONE, pausedUntilNanos);
    }
    if (hasProposed && trial == null) {
      hasProposed = false;
      var _ = growth.isSlowing() ? null : trial();
    }
  }

  /** Returns the turn to propose now, if any. */
  Optional<TimerTurn> next(long nowNanos) {
    boolean isPaused = growth.isSlowing() && nowNanos - pausedUntilNanos < 0;
    CompletableFuture<TimerTrial.Result> tried = isPaused ? null : trial();
    if (tried != null && !tried.isDone()) {
      // Only a logged call is named by a warning, and can be failed by an operator.
      trials.throughHangingCall(nowNanos).ifPresent(tried::complete);
    }
    boolean isTrying = tried != null && !tried.isDone();
    boolean isOverdue = isFirst || nowNanos - turnNanos >= LONGEST_GAP_NANOS;
    boolean isReady = !isPaused && !isTrying && !isResting(nowNanos);
    awaitedSlot = isReady ? slotToAwait(tried) : 0;
    boolean mayFire = isReady && awaitedSlot == 0;
    boolean needsHold = pace.wantsHold() && !isHeldBack;
    if (!mayFire && !needsHold && (isTrying || isReady || !isOverdue)) {
      return Optional.empty();
    }
    TimerTurn turn = mayFire ? fitting(tried) : new TimerTurn(0, 0, /* holdsBack= */ true);
    isFirst = false;
    turnNanos = nowNanos;
    hasProposed = true;
    return Optional.of(turn);
  }

  /**
   * Returns the slot that must be applied before a long turn of a job, or 0. The commands that are
   * chosen already may remove the rows that the job was tried on.
   */
  private long slotToAwait(@Nullable CompletableFuture<TimerTrial.Result> tried) {
    PaxosNode<?, ?> leader = node;
    if (leader == null
        || tried == null
        || tried.isCompletedExceptionally()
        || tried.join().repeats() <= Allowance.UNTRIED
        || trials.isCalling()) { // Nothing is applied behind a call that hangs.
      return 0;
    }
    NodeDetails details = leader.details();
    long slot = awaitedSlot == 0 ? details.chosenSlot() : awaitedSlot;
    return details.appliedSlot() < slot ? slot : 0;
  }

  /** The time that paced writers leave is meant for the member that lags (rule C11). */
  private boolean isResting(long nowNanos) {
    PaxosNode<?, ?> leader = node;
    return pace.isResting(nowNanos)
        || (pace.isInLongestRest(nowNanos)
            && leader != null
            && NodeHandle.of(leader).pacesWriters());
  }

  private TimerTurn fitting(@Nullable CompletableFuture<TimerTrial.Result> tried) {
    int untried = pace.untriedTimers(/* hasBacklog= */ backlogMillis != Timers.NONE);
    if (tried == null || tried.isCompletedExceptionally()) {
      return new TimerTurn(untried, 0, pace.wantsHold());
    }
    TimerTrial.Result reached = tried.join();
    int repeats = trials.repeatsLeftOf(reached);
    if (repeats == 0 || !countsJobs) {
      // Timers that become due after the trial may have as many places as without one.
      return turn(Math.max(reached.due(), reached.isSpent() ? 1 : untried), repeats, reached);
    } else if (reached.due() > reached.jobs() + Allowance.UNTRIED) {
      // The turn cannot name both numbers, so an untried job could take these repeats.
      return turn(reached.due(), Math.min(repeats, Allowance.UNTRIED), reached);
    }
    return turn(reached.jobs(), repeats, reached);
  }

  private boolean wantsTrial() {
    return backlogMillis != Timers.NONE ? pace.gainsByTrial() : jobs > 0 && pace.timers() > jobs;
  }

  /** Returns the trial of the next turn, and begins it if necessary; null if the turn has none. */
  private @Nullable CompletableFuture<TimerTrial.Result> trial() {
    PaxosNode<?, ?> reader = node;
    CompletableFuture<TimerTrial.Result> running = trial;
    if (reader == null || !wantsTrial()) {
      return null;
    } else if (running == null) {
      running = reader.read(Consistency.LOCAL, this::measure);
      trial = running;
    }
    return running;
  }

  /**
   * Commands may cancel or fire the tried timers, and the turn must not reach those behind them.
   */
  private TimerTurn turn(int timers, int repeats, TimerTrial.Result reached) {
    boolean isBacklog = countsJobs && reached.due() > Allowance.UNTRIED;
    boolean mayBeOvertaken = countsJobs && repeats > 0 && !(isHeldBack && wasTriedWhileHeld);
    return new TimerTurn(
        timers,
        repeats,
        pace.wantsHold(),
        isBacklog ? reached.lastMillis() : TimerTurn.UNBOUNDED,
        mayBeOvertaken ? reached.slot() : 0);
  }

  private TimerTrial.Result measure(Moment at) {
    int most = growth.isSlowing() ? pace.timers() : pace.mostTimers();
    wasTriedWhileHeld = isHeldBack;
    TimerTrial.Result result = trials.measure(most, pace.budgetNanos(), at);
    pace.afterTrial(result.nanos());
    return result;
  }
}
