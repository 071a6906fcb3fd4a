package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One thread for the turns of a file log and one for its tasks. It is never told that it is idle.
 */
final class PooledThreads implements LogScheduler {

  private final ExecutorService turns = Executors.newSingleThreadExecutor();
  private final ScheduledExecutorService tasks = Executors.newSingleThreadScheduledExecutor();
  private Work work = new Nothing();

  /** Stands in until there is a log. */
  private static final class Nothing implements Work {
    @Override
    public boolean writePending() {
      return false;
    }

    @Override
    public void onIdle() {}
  }

  @Override
  public synchronized void start(String name, Work work) {
    this.work = work;
  }

  @Override
  public synchronized void wake() {
    Work woken = work;
    turns.execute(
        () -> {
          while (woken.writePending()) {
            continue;
          }
        });
  }

  @Override
  public void runInBackground(Runnable task) {
    tasks.execute(task);
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    if (!tasks.isShutdown()) {
      tasks.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public void stop() {
    end(turns);
    end(tasks);
  }

  private static void end(ExecutorService threads) {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
        throw new AssertionError("a turn or a task of the file log does not end");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
