package io.github.multipaxos.retry;

import io.github.multipaxos.Registration;
import io.github.multipaxos.task.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The clock and timer for retries; replaced in tests. */
public interface RetryTimer {

  /** The production implementation, which uses the system clock and a shared timer. */
  RetryTimer SYSTEM =
      new RetryTimer() {
        private final ScheduledExecutorService timer = Daemons.timer("paxos-retry-timer");

        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void after(long nanos, Runnable task) {
          Executor pool = Daemons.withCallersLoader(Daemons.POOL);
          var _ = timer.schedule(() -> pool.execute(task), nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public Registration schedule(long nanos, Runnable task) {
          Executor here = Daemons.withCallersLoader(Runnable::run);
          Future<?> due = timer.schedule(() -> here.execute(task), nanos, TimeUnit.NANOSECONDS);
          return () -> due.cancel(false);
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
