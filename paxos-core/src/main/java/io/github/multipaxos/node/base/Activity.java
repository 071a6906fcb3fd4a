package io.github.multipaxos.node.base;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Lets a watchdog thread see whether another thread is busy with a repeated task, and for how long.
 * At most one thread runs the task at a time. Tracking is cheap: two {@code lazySet} calls when the
 * task begins, and two when it ends.
 */
public final class Activity {

  /** Incremented when the task begins, progresses or ends; odd while the task is running. */
  private final AtomicLong changes = new AtomicLong();

  private final AtomicBoolean isRunning = new AtomicBoolean();

  /** Stays set between tasks: storing a reference for each command would cost a GC barrier. */
  private volatile @Nullable Thread latestWorker;

  public void begin() {
    if (latestWorker != Thread.currentThread()) {
      latestWorker = Thread.currentThread();
    }
    isRunning.lazySet(true);
    changes.lazySet(changes.getPlain() + 1);
  }

  public void end() {
    changes.lazySet(changes.getPlain() + 1);
    isRunning.lazySet(false);
  }

  /** Runs {@code work}, and marks the calling thread as busy in the meantime. */
  public void run(Runnable work) {
    begin();
    try {
      work.run();
    } finally {
      end();
    }
  }

  /** Records that the running task has made progress, which restarts the watchdog's stall timer. */
  public void progress() {
    changes.lazySet(changes.getPlain() + 2);
  }

  /** Returns whether the calling thread is running the tracked task. */
  boolean isCurrent() {
    return worker() == Thread.currentThread();
  }

  /**
   * Returns a counter that changes whenever the task begins, progresses or ends. The counter is odd
   * while the task is running.
   */
  public long changes() {
    return changes.get();
  }

  /** Returns the thread that is running the tracked task, or null. */
  public @Nullable Thread worker() {
    return isRunning.get() ? latestWorker : null;
  }
}
