package io.github.multipaxos.retry;

import io.github.multipaxos.Registration;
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

        @Override
        public Registration schedule(long nanos, Runnable task) {
          CompletableFuture<Boolean> isDue = new CompletableFuture<>();
          var unused =
              isDue
                  .completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS)
                  .thenAccept(
                      due -> {
                        if (due) {
                          task.run();
                        }
                      });
          return () -> isDue.complete(false);
        }
      };

  /** Returns the time in nanoseconds, from an arbitrary origin. */
  long nanos();

  /** Runs a task after a delay, on any thread. */
  void after(long nanos, Runnable task);

  /** Runs a quick task after a delay. Closing the result may spare that, and frees the task. */
  default Registration schedule(long nanos, Runnable task) {
    after(nanos, task);
    return () -> {};
  }
}
