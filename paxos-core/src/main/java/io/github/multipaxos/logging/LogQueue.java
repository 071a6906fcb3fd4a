package io.github.multipaxos.logging;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A bounded queue of log lines with a daemon thread that writes them. If the queue is full, the
 * oldest line is dropped, because the latest ones are more useful.
 *
 * <p>The thread ends after some time without log lines and is started again when needed, so a
 * process that has closed all its nodes is not left with a logging thread.
 */
final class LogQueue {

  private static final long IDLE_SECONDS = 10;

  private final ThreadPoolExecutor writer;
  private final AtomicLong dropped = new AtomicLong();

  LogQueue(String threadName, int maxLines) {
    writer =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(maxLines),
            task -> thread(threadName, task),
            this::dropOldest);
    writer.allowCoreThreadTimeOut(true);
  }

  /**
   * Creates a daemon thread without the context class loader and the inheritable thread-locals of
   * the calling thread. Inheriting them would leak memory, because the new thread may outlive the
   * caller.
   */
  private static Thread thread(String name, Runnable task) {
    Thread thread = new Thread(null, task, name, 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(LogQueue.class.getClassLoader());
    return thread;
  }

  private void dropOldest(Runnable line, ThreadPoolExecutor full) {
    if (full.getQueue().poll() != null) {
      dropped.incrementAndGet();
    }
    full.execute(line);
  }

  /** Queues a line. Never blocks. */
  void add(Runnable line) {
    writer.execute(line);
  }

  /** Returns the number of lines dropped since the last call. */
  long takeDropped() {
    return dropped.get() == 0 ? 0 : dropped.getAndSet(0);
  }

  /**
   * Waits, for at most {@code limit}, until the lines queued so far are written. Returns false on a
   * timeout or an interrupt.
   */
  boolean flush(Duration limit) {
    CountDownLatch written = new CountDownLatch(1);
    writer.execute(written::countDown);
    try {
      return written.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
