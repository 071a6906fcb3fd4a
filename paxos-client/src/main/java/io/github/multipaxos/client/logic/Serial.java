package io.github.multipaxos.client.logic;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.task.Daemons;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;

/**
 * Runs tasks one at a time and in order, each seeing the effects of those before. State that only
 * its tasks use needs no lock, and no task is entered by a callback that it causes.
 */
public final class Serial implements Executor {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.client");

  /** Runs the library's own callbacks, which are quick, on the calling thread. */
  public static final Executor DIRECT = Runnable::run;

  private final Executor threads;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();

  /** Creates an executor that runs its tasks on {@code threads}. */
  public Serial(Executor threads) {
    this.threads = threads;
  }

  /** Returns an executor whose tasks run on the thread that finds it idle; they must be quick. */
  public static Serial inline() {
    return new Serial(Runnable::run);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (waiting.getAndIncrement() == 0) {
      handOver(threads, this::runAll);
    }
  }

  /** Runs a task on an executor of the application, even after that has been shut down. */
  public static void handOver(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      // Not on this thread, which may be the node's or the one that renews the session.
      Daemons.POOL.execute(task);
    }
  }

  private void runAll() {
    do {
      try {
        tasks.remove().run();
      } catch (Exception | Error e) { // even a checked one must not stop the later tasks
        LOG.error("a callback of a client threw", e);
      }
    } while (waiting.decrementAndGet() > 0);
  }
}
