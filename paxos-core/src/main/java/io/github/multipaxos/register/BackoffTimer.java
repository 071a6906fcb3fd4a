package io.github.multipaxos.register;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The clock and timer of a {@link ClaimRetry}; replaced in tests. */
interface BackoffTimer {

  /** The production implementation, which uses the system clock and the JDK's shared timer. */
  BackoffTimer REAL =
      new BackoffTimer() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void after(long pauseNanos, Runnable task) {
          CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS).execute(task);
        }
      };

  /** Returns the time in nanoseconds, as {@link System#nanoTime} does. */
  long nanos();

  /** Runs a task after a delay, on any thread. */
  void after(long pauseNanos, Runnable task);
}
