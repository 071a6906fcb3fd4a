package io.github.multipaxos.node.base;

import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * Lets a watchdog thread see whether another thread is busy with a repeated task, and for how long.
 * At most one thread runs the task at a time. Tracking is cheap enough for each command: it uses
 * plain fields and fences, because the first tier of the JIT compiler makes a full barrier of each
 * {@code lazySet}.
 */
public final class Activity {

  /** Incremented when the task begins, progresses or ends; odd while the task is running. */
  private long changes;

  private boolean isRunning;

  /** Stays set between tasks: storing a reference for each command would cost a GC barrier. */
  private volatile @Nullable Thread latestWorker;

  public void begin() {
    if (latestWorker != Thread.currentThread()) {
      latestWorker = Thread.currentThread();
    }
    isRunning = true;
    changes++;
    VarHandle.releaseFence();
  }

  public void end() {
    changes++;
    isRunning = false;
    VarHandle.releaseFence();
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
    changes += 2;
    VarHandle.releaseFence();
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
    long seen = changes;
    VarHandle.acquireFence();
    return seen;
  }

  /** Returns the thread that is running the tracked task, or null. */
  public @Nullable Thread worker() {
    boolean isSeenRunning = isRunning;
    VarHandle.acquireFence();
    return isSeenRunning ? latestWorker : null;
  }
}
