package io.github.multipaxos.node;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a watchdog thread see whether another thread is busy with a repeated task, and for how long.
 * At most one thread runs the task at a time. Each run costs two ordered stores at the beginning
 * and two at the end.
 */
final class Activity {

  /** Increased when a piece of work begins, progresses or ends; odd while work is in progress. */
  private final AtomicLong changes = new AtomicLong();

  private final AtomicReference<@Nullable Thread> worker = new AtomicReference<>();

  void begin() {
    worker.lazySet(Thread.currentThread());
    changes.lazySet(changes.getPlain() + 1);
  }

  void end() {
    changes.lazySet(changes.getPlain() + 1);
    worker.lazySet(null);
  }

  /** Does one piece of work. */
  void run(Runnable work) {
    begin();
    try {
      work.run();
    } finally {
      end();
    }
  }

  /** Records that the current piece of work has progressed, as if another one had begun. */
  void progress() {
    changes.lazySet(changes.getPlain() + 2);
  }

  /** Returns whether the calling thread is doing this work now. */
  boolean isCurrent() {
    return worker.get() == Thread.currentThread();
  }

  /**
   * Returns a number that changes whenever a piece of work begins, progresses or ends. It is odd
   * while work is in progress.
   */
  long changes() {
    return changes.get();
  }

  /** Returns the thread that is doing the work now, or null. */
  @Nullable Thread worker() {
    return worker.get();
  }
}
