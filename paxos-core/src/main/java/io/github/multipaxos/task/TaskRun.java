package io.github.multipaxos.task;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.logging.AsyncLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** One term of a {@link LeaderTask}, and the grant that the task gets for it. Thread-safe. */
public final class TaskRun implements Grant {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.task");
  private static final long RETRY_SECONDS = 1;
  private static final long RETURN_SECONDS = 5;

  private final long token;
  private final BooleanSupplier isHeld;
  private final Signal lost = new Signal(task -> threads().execute(task));
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CountDownLatch returned = new CountDownLatch(1);
  private Executor threads = Runnable::run;
  private Runnable onChange = () -> {};
  private @Nullable Thread thread;
  private boolean isRevoked;
  private volatile boolean pausesFirst;

  /** A grant that stands for that of a run. */
  public interface Lent extends Grant {
    /** Returns the grant of the run. */
    Grant term();
  }

  /**
   * Creates a run that has not begun.
   *
   * @param isHeld returns whether the right behind the grant is still held
   */
  public TaskRun(long token, BooleanSupplier isHeld) {
    this.token = token;
    this.isHeld = isHeld;
  }

  /** Returns an executor that starts a daemon thread for each task. */
  public static Executor ownThread(String name) {
    return task -> {
      Thread started = new Thread(task, name);
      started.setDaemon(true);
      started.start();
    };
  }

  /** Lets a task on a thread begin only after a second, because its last run has failed. */
  public void pauseFirst() {
    pausesFirst = true;
  }

  /**
   * Starts the task.
   *
   * @param threads runs the task, and the callbacks of {@link #lost}
   * @param onChange called when the task has returned, and when it has closed its grant
   */
  public void start(LeaderTask task, Executor threads, Runnable onChange) {
    Runnable onReturn =
        () -> {
          leave();
          onChange.run();
        };
    if (task instanceof SteppedTask steps && threads instanceof SteppedTask.Simulator simulator) {
      use(simulator.steps(), onChange);
      simulator.run(steps, this, onReturn);
      return;
    }
    use(threads, onChange);
    threads.execute(
        () -> {
          try {
            runUntilItReturns(task);
          } finally {
            onReturn.run();
          }
        });
  }

  private synchronized void use(Executor threads, Runnable onChange) {
    this.threads = threads;
    this.onChange = onChange;
  }

  private void runUntilItReturns(LeaderTask task) {
    if (pausesFirst) {
      pause();
    }
    while (enter()) {
      try {
        task.run(this);
        return;
      } catch (Throwable e) { // Kotlin throws plain ones too.
        if (hasEnded()) {
          LOG.debug("a leader task threw after its term token={}", token, e);
          return;
        }
        LOG.error("a leader task failed, and runs again in a second token={}", token, e);
      }
      pause();
    }
  }

  private void pause() {
    try {
      Thread.interrupted();
      var _ = ended.await(RETRY_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      // Whether the term has ended is checked next.
    }
  }

  private synchronized boolean enter() {
    thread = Thread.currentThread();
    return !hasEnded();
  }

  private synchronized void leave() {
    thread = null;
    Thread.interrupted(); // an interrupt that was meant for the task
    returned.countDown();
  }

  /** Takes the grant away, and interrupts the task. Runs no code of the application. */
  public synchronized void revoke() {
    if (!isRevoked) {
      isRevoked = true;
      boolean isLost = !hasEnded();
      ended.countDown();
      // Not on this thread: an interrupt closes channels, and the future has callbacks.
      threads.execute(
          () -> {
            interrupt();
            if (isLost) {
              lost.give();
            }
          });
    }
  }

  private synchronized Executor threads() {
    return threads;
  }

  private synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }

  /** Returns whether the grant was revoked or closed. */
  public boolean hasEnded() {
    return ended.getCount() == 0;
  }

  public boolean hasReturned() {
    return returned.getCount() == 0;
  }

  /**
   * Waits up to five seconds until the task has returned, unless the task itself calls. An
   * interrupt does not end the wait, since the caller hands the lead on afterwards.
   */
  public void awaitReturn() {
    synchronized (this) {
      if (Thread.currentThread().equals(thread)) {
        return;
      }
    }
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETURN_SECONDS);
    boolean isInterrupted = false;
    while (true) {
      try {
        if (!returned.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          LOG.warn("a leader task has not returned after its interrupt token={}", token);
        }
        break;
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public long token() {
    return token;
  }

  @Override
  public boolean isValid() {
    return !hasEnded() && isHeld.getAsBoolean();
  }

  @Override
  public CompletableFuture<Void> lost() {
    return lost.future();
  }

  @Override
  public void close() {
    Runnable listener;
    synchronized (this) {
      ended.countDown();
      listener = onChange;
    }
    listener.run();
  }
}
