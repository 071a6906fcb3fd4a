package io.github.multipaxos.client.logic;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.task.Wakeups;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /** How many tasks a thread runs that has other work, such as a connection or timers. */
  private static final int INLINE_TASKS = 64;

  /** How many tasks run before callbacks have their turn again. */
  private static final int RUN_TASKS = 1024;

  /** After so many tasks of a run, their commands go on ahead. */
  private static final int TASKS_PER_PART = 128;

  private final Executor threads;
  private final int inlineTasks;
  private final Queue<Runnable> first = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waiting = new AtomicInteger();

  /** Whether the tasks wait behind callbacks. Whoever resets it runs them. */
  private final AtomicBoolean isBehindCallbacks = new AtomicBoolean();

  /** Creates an executor that runs its tasks on {@code threads}. */
  public Serial(Executor threads) {
    this(threads, 0);
  }

  private Serial(Executor threads, int inlineTasks) {
    this.threads = threads;
    this.inlineTasks = inlineTasks;
  }

  /**
   * Returns an executor whose tasks run on the thread that finds it idle; they must be quick.
   *
   * @param relief takes over if tasks keep coming, so that a flood cannot capture that thread
   */
  public static Serial inline(Executor relief) {
    return new Serial(relief, INLINE_TASKS);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    onAdded();
  }

  /**
   * Runs a task as {@link #execute} does, but if no thread is at work, on that of the callbacks and
   * after those that wait. The tasks that come until then make one run with it.
   */
  void executeAfter(Callbacks callbacks, Runnable task) {
    tasks.add(task);
    if (waiting.getAndIncrement() == 0) {
      runAfter(callbacks);
    }
  }

  private void runAfter(Callbacks callbacks) {
    isBehindCallbacks.set(true);
    if (!first.isEmpty()) { // it came while another thread was at work
      passCallbacks();
      return;
    }
    callbacks.execute(
        () -> {
          if (!isBehindCallbacks.getAndSet(false)) {
            return;
          }
          boolean isOutermost = Wakeups.FOR_REQUESTS.hold();
          try {
            if (!run(RUN_TASKS)) {
              runAfter(callbacks);
            }
          } finally {
            Wakeups.FOR_REQUESTS.release(isOutermost);
          }
        });
  }

  /**
   * Runs a task ahead of those that wait, except for earlier ones of this method. It never waits
   * for callbacks, so that they delay no renewal and no warning.
   */
  public void executeFirst(Runnable task) {
    first.add(task);
    onAdded();
    passCallbacks();
  }

  private void passCallbacks() {
    if (isBehindCallbacks.getAndSet(false)) {
      begin();
    }
  }

  private void onAdded() {
    if (waiting.getAndIncrement() == 0) {
      begin();
    }
  }

  private void begin() {
    if (!run(inlineTasks)) {
      handOver(threads, () -> run(Long.MAX_VALUE));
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

  /** Runs at most so many tasks, and returns whether none is left. */
  private boolean run(long limit) {
    for (long i = 0; i < limit; i++) {
      try {
        (first.isEmpty() ? tasks : first).remove().run();
      } catch (Exception | Error e) { // even a checked one must not stop the later tasks
        LOG.error("a callback of a client threw", e);
      }
      if (waiting.decrementAndGet() == 0) {
        return true;
      } else if (i % TASKS_PER_PART == TASKS_PER_PART - 1) {
        Wakeups.FOR_REQUESTS.passOn();
      }
    }
    return false;
  }
}
