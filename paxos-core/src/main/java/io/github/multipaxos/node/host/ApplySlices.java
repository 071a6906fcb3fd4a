package io.github.multipaxos.node.host;

import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.group.Group;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs the applier of a group on a shared pool, in slices between which other groups have a turn.
 */
final class ApplySlices {

  private static final long SLICE_NANOS = 2_000_000;
  private static final long MAX_RETRY_MILLIS = 64;

  private final SharedPool.Lane lane;
  private final ScheduledExecutorService timer;
  private final HostedWork work;
  private final FailStop failStop;
  private final AtomicBoolean isQueued = new AtomicBoolean();
  private final AtomicBoolean isRetryDue = new AtomicBoolean();
  private final Runnable slice;
  private volatile @Nullable Group<?, ?> started;
  private volatile boolean isClosed;
  private long retryMillis = 1; // used by the lane only

  ApplySlices(
      SharedPool.Lane lane, ScheduledExecutorService timer, HostedWork work, FailStop failStop) {
    this.lane = lane;
    this.timer = timer;
    this.work = work;
    this.failStop = failStop;
    Runnable unmarked = this::applySafely;
    this.slice = () -> work.run(unmarked);
  }

  void start(Group<?, ?> group) {
    started = group;
    wake();
  }

  /** Queues a slice. Called by any thread, after it has added work. */
  void wake() {
    if (!isQueued.get() && isQueued.compareAndSet(false, true)) {
      try {
        lane.execute(slice);
      } catch (RejectedExecutionException e) {
        // The node is closing.
      }
    }
  }

  private void applySafely() {
    isQueued.set(false); // first, so that work added from now on is not missed
    Group<?, ?> group = started;
    try {
      if (group != null) {
        apply(group);
      }
    } catch (Throwable e) {
      failStop.onError("apply", e);
    }
  }

  private void apply(Group<?, ?> group) {
    long began = System.nanoTime();
    while (group.apply()) {
      retryMillis = 1;
      if (!isClosed && System.nanoTime() - began > SLICE_NANOS) {
        wake();
        return;
      }
    }
    if (!isClosed && !failStop.hasFailed() && !group.isUpToDate()) {
      retryLater();
    }
  }

  /** Polls, because the log does not tell the applier when the next decree has been synced. */
  private void retryLater() {
    if (isRetryDue.compareAndSet(false, true)) {
      var _ = timer.schedule(this::retry, retryMillis, TimeUnit.MILLISECONDS);
      retryMillis = Math.min(MAX_RETRY_MILLIS, 2 * retryMillis);
    }
  }

  private void retry() {
    isRetryDue.set(false);
    wake();
  }

  /** Applies what is queued, and returns whether that has ended in time. No slice follows. */
  boolean close(Duration limit) throws InterruptedException {
    isClosed = true;
    try {
      lane.execute(() -> work.run(this::applySafely));
    } catch (RejectedExecutionException e) {
      // The host has given up waiting for this node.
    }
    lane.shutdown();
    return lane.awaitIdle(limit);
  }
}
