package io.github.multipaxos.node;

import java.util.concurrent.locks.LockSupport;

/** Runs the applier on the apply thread until the node stops. */
final class ApplyLoop implements Runnable {

  private static final long RETRY_NANOS = 1_000_000;
  private static final long IDLE_NANOS = 1_000_000_000;

  private final Applier<?, ?> applier;
  private final InlineApply applying;
  private final FailStop failStop;

  ApplyLoop(Applier<?, ?> applier, InlineApply applying, FailStop failStop) {
    this.applier = applier;
    this.applying = applying;
    this.failStop = failStop;
  }

  @Override
  public void run() {
    while (!failStop.hasFailed()) {
      if (!applying.turn()) {
        if (applier.isClosed()) {
          return;
        }
        rest();
      }
    }
  }

  /**
   * Waits for more work. New work wakes this thread, but the end of a sync does not: while the next
   * decree is not yet durable, the thread polls.
   */
  private void rest() {
    if (applier.isUpToDate()) {
      applier.await(IDLE_NANOS);
    } else {
      LockSupport.parkNanos(this, RETRY_NANOS);
    }
  }
}
