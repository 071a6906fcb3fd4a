package io.github.multipaxos.node;

import io.github.multipaxos.concurrent.InlineBudget;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the {@link Applier} inline on the protocol thread as long as the state machine is fast, and
 * on the apply thread otherwise. Waking another thread takes longer than applying a few commands.
 * Turns never overlap, and each turn sees the effects of the one before.
 */
final class InlineApply {

  /**
   * If a turn takes longer than this, the apply thread applies commands for a while. The limit is
   * far below the heartbeat interval, and enough for several thousand commands.
   */
  private static final long LIMIT_NANOS = 2_000_000;

  private final Applier<?, ?> applier;
  private final FailStop failStop;
  private final boolean isApart;
  private final InlineBudget budget;
  private final Stopwatch stopwatch;
  private final ReentrantLock applyLock = new ReentrantLock();

  /** Creates an instance. The settings say whether only the apply thread may apply commands. */
  InlineApply(
      Applier<?, ?> applier, FailStop failStop, NodeSettings<?, ?> settings, Stopwatch stopwatch) {
    this.applier = applier;
    this.isApart = settings.config().applyApart();
    this.failStop = failStop;
    this.budget = new InlineBudget(LIMIT_NANOS, settings.time()::nanos);
    this.stopwatch = stopwatch;
  }

  /** Runs one turn on the apply thread. Returns false if there was nothing to do. */
  boolean runOnce() {
    applyLock.lock();
    try {
      return runOnce("apply");
    } finally {
      applyLock.unlock();
    }
  }

  /**
   * Runs one turn on the calling thread, unless the node has failed. A failure is recorded before
   * the other thread can begin a turn. That thread would otherwise continue with a state machine
   * whose state is unknown, and might write that state to a snapshot.
   */
  private boolean runOnce(String thread) {
    if (failStop.hasFailed()) {
      return false;
    }
    long before = applier.appliedThrough();
    stopwatch.applyBegins();
    try {
      boolean isDone = applier.runOnce();
      stopwatch.applyEnds(before, applier.appliedThrough());
      return isDone;
    } catch (StateMachineFailure e) {
      failStop.fail(e.getMessage(), e.getCause());
    } catch (Error e) {
      failStop.onError(thread, e);
    } catch (Throwable e) {
      failStop.fail("cannot apply commands after slot " + applier.appliedThrough() + ": " + e, e);
    }
    return false;
  }

  /**
   * Applies the decrees that were just submitted, or wakes the apply thread to do so. Called by the
   * protocol thread.
   */
  void applyOrWake() {
    boolean isDone = false;
    if (!isApart && budget.isAvailable() && applyLock.tryLock()) {
      try {
        isDone = apply();
      } finally {
        applyLock.unlock();
      }
    }
    if (!isDone) {
      applier.wake();
    }
  }

  private boolean apply() {
    long began = budget.begin();
    while (applier.isNextInMemory() && !budget.isExceeded(began) && !failStop.hasFailed()) {
      runOnce("protocol");
    }
    budget.end(began);
    return applier.isUpToDate();
  }
}
