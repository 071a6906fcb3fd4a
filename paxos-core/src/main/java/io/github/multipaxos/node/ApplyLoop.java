package io.github.multipaxos.node;

import java.util.concurrent.locks.LockSupport;

/** Runs the applier on the apply thread until the node stops. */
final class ApplyLoop implements Runnable {

  private static final long RETRY_NANOS = 1_000_000;
  private static final long IDLE_NANOS = 1_000_000_000;

  private final Applier<?, ?> applier;
  private final InlineApply inlineApply;
  private final FailStop failStop;

  ApplyLoop(Applier<?, ?> applier, InlineApply inlineApply, FailStop failStop) {
    this.applier = applier;
    this.inlineApply = inlineApply;
    this.failStop = failStop;
  }

  @Override
  public void run() {
    while (!failStop.hasFailed()) {
      if (!inlineApply.runOnce()) {
        if (applier.isClosed()) {
          return;
        }
        awaitWork();
      }
    }
  }

  /**
   * Waits until there is something to apply. If the next decree is still being synced to disk,
   * polls every millisecond, because the log does not wake this thread when a sync completes.
   */
  private void awaitWork() {
    if (applier.isUpToDate()) {
      applier.await(IDLE_NANOS);
    } else {
      LockSupport.parkNanos(this, RETRY_NANOS);
    }
  }
}
