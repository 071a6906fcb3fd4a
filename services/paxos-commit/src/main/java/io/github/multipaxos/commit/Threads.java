package io.github.multipaxos.commit;

import io.github.multipaxos.logging.AsyncLogger;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/** The threads of one {@link AtomicCommit}. All are daemons, because any may hang in a driver. */
final class Threads implements Executor {

  static final Logger LOG = AsyncLogger.of("io.github.multipaxos.commit");

  private static final Duration END = Duration.ofSeconds(2);

  private final ExecutorService pool = Executors.newCachedThreadPool(Threads::daemon);
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "paxos-commit");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void execute(Runnable task) {
    try {
      pool.execute(task);
    } catch (RejectedExecutionException closed) {
      daemon(task).start(); // a transaction that outlives close() must still end its branches
    }
  }

  /** Runs a task at once, and again after each pause, until {@link #stop}. */
  void repeat(Duration pause, Runnable task) {
    execute(
        () -> {
          do {
            try {
              task.run();
            } catch (RuntimeException | Error e) { // timeouts depend on the next run
              LOG.error("background work failed, and is tried again", e);
            }
          } while (!await(stopped, after(pause)));
        });
  }

  void stop() {
    stopped.complete(null);
  }

  boolean isStopped() {
    return stopped.isDone();
  }

  /** Waits until a future is done, the deadline has passed or {@link #stop} is called. */
  void awaitUnlessStopped(CompletableFuture<?> future, long deadlineNanos) {
    CompletableFuture<?> either = CompletableFuture.anyOf(future, stopped);
    await(either, deadlineNanos);
    either.cancel(false); // or each wait would stay attached to `stopped`
  }

  void awaitEnd() {
    pool.shutdown();
    try {
      pool.awaitTermination(END.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether an interrupt would close the socket that this thread waits for. */
  static boolean isVirtual() {
    return Thread.currentThread().getClass().getName().endsWith("VirtualThread");
  }

  /** Returns the value of {@link System#nanoTime} after some time. */
  static long after(Duration time) {
    return System.nanoTime() + time.toNanos();
  }

  static boolean hasPassed(long deadlineNanos) {
    return System.nanoTime() - deadlineNanos >= 0;
  }

  /**
   * Returns whether a future is done by a deadline. An interrupt is kept for the caller, because a
   * commit that stopped halfway would leave rows locked.
   */
  static boolean await(CompletableFuture<?> future, long deadlineNanos) {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
          return true;
        } catch (InterruptedException e) {
          isInterrupted = true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
          return future.isDone();
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits for a future that has a timeout of its own, and throws its failure unwrapped. */
  static <T> T join(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
