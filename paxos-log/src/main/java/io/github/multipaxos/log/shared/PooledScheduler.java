package io.github.multipaxos.log.shared;

import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs the writes and background tasks of one log on threads that it shares with other logs. The
 * log gives up its thread after each batch, so that all logs take turns.
 *
 * <p>It never writes on the calling thread, and {@link #pause} returns at once: either would hold a
 * thread for which other groups wait. The small pool limits the bandwidth of background tasks.
 */
final class PooledScheduler implements LogScheduler {

  private final Executor writes;
  private final Executor tasks;
  private final ScheduledExecutorService timer;
  private final long idleNanos;
  private final ReentrantLock writing = new ReentrantLock();
  private final ReentrantLock working = new ReentrantLock(); // held by a background task
  private final AtomicBoolean isWriteQueued = new AtomicBoolean();
  private volatile @Nullable Work work;
  private volatile boolean isStopped;
  private long lastWriteNanos; // guarded by writing
  private boolean awaitsIdle; // guarded by writing

  /**
   * Creates a scheduler.
   *
   * @param writes runs one task at a time
   * @param tasks runs one task at a time, on other threads than {@code writes}
   */
  PooledScheduler(Executor writes, Executor tasks, ScheduledExecutorService timer, Duration idle) {
    this.writes = writes;
    this.tasks = tasks;
    this.timer = timer;
    this.idleNanos = idle.toNanos();
  }

  @Override
  public void start(String name, Work work) {
    this.work = work;
    checkFilesLater();
  }

  private void checkFilesLater() {
    after(CHECK_INTERVAL.toNanos(), () -> submit(writes, () -> run(writing, this::checkFiles)));
  }

  private void checkFiles() {
    Work current = work;
    if (current != null) {
      checkFilesLater();
      current.checkFiles();
    }
  }

  @Override
  public void wake() {
    if (!isWriteQueued.getAndSet(true)) {
      submit(writes, () -> run(writing, this::write));
    }
  }

  private void write() {
    isWriteQueued.set(false); // before the write, so that no append during it is missed
    Work current = work;
    if (current == null || !writePending(current)) {
      return;
    }
    // A batch may leave appends behind. Asking here saves an empty turn after each batch.
    if (!isWriteQueued.get() && !isStopped && writePending(current)) {
      wake();
    }
    lastWriteNanos = System.nanoTime();
    if (!awaitsIdle) {
      awaitsIdle = true;
      checkIdleIn(idleNanos);
    }
  }

  private boolean writePending(Work current) {
    Thread.interrupted(); // a callback may have set it, and it would close the file
    try {
      return current.writePending();
    } catch (RuntimeException | Error e) {
      work = null; // appends may be lost, so no later one must become durable
      throw e;
    }
  }

  private void checkIdleIn(long nanos) {
    after(nanos, () -> submit(writes, () -> run(writing, this::checkIdle)));
  }

  private void checkIdle() {
    long left = lastWriteNanos + idleNanos - System.nanoTime();
    Work current = work;
    if (left > 0) {
      checkIdleIn(left);
    } else if (current != null) {
      awaitsIdle = false;
      current.onIdle();
    }
  }

  @Override
  public void runInBackground(Runnable task) {
    submit(tasks, () -> run(working, task));
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    after(delay.toNanos(), () -> runInBackground(task));
  }

  private void run(ReentrantLock lock, Runnable task) {
    if (isStopped) {
      return;
    }
    lock.lock();
    try {
      if (!isStopped) {
        Thread.interrupted(); // left by the task of another log
        task.run();
      }
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the task only hands over to a pool
  private void after(long nanos, Runnable task) {
    submit(it -> timer.schedule(it, nanos, TimeUnit.NANOSECONDS), task);
  }

  private static void submit(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      // The host is closing. The thread that closes the log writes what is left.
    }
  }

  /** Waits only for what is running: a queued task may be behind the tasks of a stalled disk. */
  @Override
  public void stop() {
    isStopped = true;
    forgetWork(writing);
    forgetWork(working);
  }

  private void forgetWork(ReentrantLock running) {
    running.lock();
    try {
      work = null; // the timer may refer to this scheduler for a while
    } finally {
      running.unlock();
    }
  }
}
