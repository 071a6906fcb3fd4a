package io.github.multipaxos.retry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The clock and timer for retries; replaced in tests. */
public interface RetryTimer {

  /** The production implementation, which uses the system clock and the JDK's shared timer. */
  RetryTimer SYSTEM =
      new RetryTimer() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void after(long nanos, Runnable task) {
          CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(task);
        }
      };

  /** Returns the time in nanoseconds, from an arbitrary origin. */
  long nanos();

  /** Runs a task after a delay, on any thread. */
  void after(long nanos, Runnable task);
}
