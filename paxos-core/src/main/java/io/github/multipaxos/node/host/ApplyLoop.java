package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.group.Group;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the applier of a group on the apply thread, and parks that thread while there is no work.
 */
final class ApplyLoop {

  private static final long RETRY_NANOS = 1_000_000;
  private static final long IDLE_NANOS = 1_000_000_000;

  private final FailStop failStop;
  private final Parker parker = new Parker();
  private volatile boolean isClosed;

  ApplyLoop(FailStop failStop) {
    this.failStop = failStop;
  }

  /** Returns when the node has failed, or when the loop is closed and nothing can be applied. */
  void run(Group<?, ?> group) {
    while (!failStop.hasFailed()) {
      if (!group.apply()) {
        if (isClosed) {
          return;
        }
        awaitWork(group);
      }
    }
  }

  /**
   * Waits until there is something to apply. If the next decree is still being synced to disk,
   * polls every millisecond, because the log does not wake this thread when a sync completes.
   */
  private void awaitWork(Group<?, ?> group) {
    if (group.isUpToDate()) {
      parker.sleep(IDLE_NANOS, () -> group.isUpToDate() && !isClosed);
    } else {
      LockSupport.parkNanos(this, RETRY_NANOS);
    }
  }

  /** Wakes the apply thread. Called by any thread, after it has added work. */
  void wake() {
    parker.wake();
  }

  void close() {
    isClosed = true;
    parker.wake();
  }
}
