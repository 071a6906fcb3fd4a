package io.github.multipaxos.node.apply;

import io.github.multipaxos.concurrent.InlineBudget;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.observe.Stopwatch;
import io.github.multipaxos.node.state.Turn;
import io.github.multipaxos.task.Wakeups;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the {@link Applier} inline on the protocol thread as long as the state machine is fast, and
 * on the apply thread otherwise. Applying inline reduces latency, because waking another thread
 * takes longer than applying a few commands. A lock ensures that only one of the two threads runs
 * the applier at a time, and that it sees the changes made by the other. If the time of the
 * protocol thread runs out in the middle of a slot, the apply thread continues there. Reads run on
 * the apply thread, unless they only take a version for the pool of queries.
 */
public final class InlineApply {

  private final Applier<?, ?> applier;
  private final Scheduler scheduler;
  private final FailStop failStop;
  private final Inbox inbox;
  private final boolean isApart;
  private final long largeBytes;
  private final InlineBudget budget;
  private final TimeSource time;
  private final Stopwatch stopwatch;
  private final ReentrantLock applyLock = new ReentrantLock();
  private boolean hasYielded; // used by the protocol thread only
  private boolean isTimingSlot; // guarded by the lock

  /**
   * Creates an instance. If {@code applyApart} is set in the configuration, or the state is on
   * disk, all commands are applied on the apply thread.
   */
  public InlineApply(
      Applier<?, ?> applier,
      Inbox inbox,
      Scheduler scheduler,
      FailStop failStop,
      NodeSettings<?, ?> settings,
      Stopwatch stopwatch) {
    this.applier = applier;
    this.scheduler = scheduler;
    this.isApart =
        settings.config().applyApart()
            || settings.attachments().store() != null
            || settings.diskTables().isPresent();
    this.inbox = inbox;
    this.largeBytes = settings.config().batchBytes() / 2;
    this.failStop = failStop;
    this.budget = new InlineBudget(Turn.LIMIT_NANOS, settings.time()::nanos);
    this.time = settings.time();
    this.stopwatch = stopwatch;
  }

  /** Runs the applier once on the apply thread. Returns false if there was nothing to do. */
  public boolean runOnce() {
    applyLock.lock();
    try {
      return runOnce(/* isInline= */ false, time.nanos());
    } finally {
      applyLock.unlock();
    }
  }

  /**
   * Runs the applier once on the calling thread, unless the node has failed. If the applier throws,
   * the node is marked as failed before the apply lock is released. If the lock were released
   * first, another thread could continue with a state machine in an undefined state, and might
   * write that state to a snapshot.
   */
  private boolean runOnce(boolean isInline, long beganNanos) {
    if (failStop.hasFailed()) {
      return false;
    }
    long before = applier.slot();
    if (!isTimingSlot) {
      stopwatch.applyBegins();
    }
    boolean isOutermost = Wakeups.FOR_REPLIES.hold();
    try {
      boolean isDone = applier.runOnce(beganNanos, isInline);
      stopwatch.applyEnds(before, applier.slot());
      isTimingSlot = applier.isInSlot() && applier.slot() == before;
      return isDone;
    } catch (StateMachineFailure e) {
      failStop.fail(e);
    } catch (Error e) {
      failStop.onError(isInline ? "protocol" : "apply", e);
      scheduler.onUnexpected(e);
    } catch (Throwable e) {
      failStop.fail("cannot apply commands after slot " + applier.slot() + ": " + e, e);
      if (!(e instanceof IOException)) {
        scheduler.onUnexpected(e);
      }
    } finally {
      Wakeups.FOR_REPLIES.release(isOutermost);
    }
    return false;
  }

  /**
   * Applies the decrees that were just submitted, or wakes the apply thread to do so. Called by the
   * protocol thread.
   */
  public void applyOrWake() {
    boolean isDone = false;
    hasYielded = false;
    if (scheduler.appliesInline() && !isApart && budget.isAvailable() && applyLock.tryLock()) {
      try {
        isDone = apply();
      } finally {
        applyLock.unlock();
      }
    }
    if (!isDone) {
      scheduler.applyReady();
    }
  }

  /** Returns whether decrees are left for the next step, which must call {@link #applyOrWake}. */
  public boolean hasYielded() {
    return hasYielded;
  }

  /** Returns whether a decree or a write is large enough to overlap it with other work. */
  public boolean isLarge(long bytes) {
    return bytes > largeBytes;
  }

  /**
   * Yields to the waiting events between two large decrees. The proposals that the callers of the
   * first have made then travel to the disks while the second is applied.
   */
  private boolean apply() {
    long began = budget.begin();
    long latest = began + Turn.MAX_CREDIT_NANOS;
    while (!hasYielded
        && applier.isNextInMemory()
        && !budget.isExceeded(began)
        && !failStop.hasFailed()) {
      boolean isLarge = isLarge(applier.nextBytes());
      runOnce(/* isInline= */ true, began);
      began += Math.min(latest - began, applier.creditNanos()); // quick commands do not count
      hasYielded = isLarge && isLarge(applier.nextBytes()) && !inbox.isEmpty();
    }
    budget.end(began);
    return hasYielded || applier.isUpToDate();
  }
}
