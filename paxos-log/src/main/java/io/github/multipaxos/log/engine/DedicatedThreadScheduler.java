package io.github.multipaxos.log.engine;

import io.github.multipaxos.concurrent.InlineBudget;
import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs the log's writes on a dedicated thread, and each background task on a new thread.
 *
 * <p>{@link #writeNow} writes on the calling thread instead, if no other write is running and
 * recent writes were fast. Writing on the calling thread saves a context switch per append.
 */
final class DedicatedThreadScheduler implements LogScheduler {

  /**
   * The duration above which an inline write (a write on the calling thread) counts as slow. After
   * slow writes, the scheduler temporarily leaves all writes to the writer thread. The threshold is
   * far below the heartbeat interval, because a write on the calling thread can delay the node's
   * heartbeats.
   */
  private static final long SLOW_WRITE_NANOS = 5_000_000;

  private final long idleNanos;
  private final InlineBudget budget;
  private final ReentrantLock writing = new ReentrantLock(); // held during each write
  private final AtomicBoolean wakeRequested = new AtomicBoolean();
  private final List<Thread> tasks = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean writtenElsewhere; // another thread has written
  private volatile boolean parked;
  private volatile boolean stopping;
  private volatile @Nullable Thread writer;
  private @Nullable Work work;
  private String name = "paxos-log";
  private long nextCheckNanos; // used by the writer thread

  DedicatedThreadScheduler(Duration idle) {
    this.idleNanos = idle.toNanos();
    this.budget = new InlineBudget(SLOW_WRITE_NANOS, System::nanoTime);
  }

  @Override
  public void start(String name, Work work) {
    this.name = name;
    this.work = work;
    Thread thread = new Thread(() -> run(work), name);
    thread.setDaemon(true);
    writer = thread;
    thread.start();
  }

  private void run(Work work) {
    boolean isIdleReported = true;
    nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    while (!stopping) {
      checkIfDue(work);
      wakeRequested.set(false); // before the write, so that no append during it is missed
      if (write(work)) {
        isIdleReported = false;
      } else if (!isIdleReported || writtenElsewhere) {
        writtenElsewhere = false;
        isIdleReported = stayedIdleFor(idleNanos) && !writtenElsewhere;
        if (isIdleReported) {
          betweenWrites(work::onIdle);
        }
      } else {
        park(work);
      }
    }
    while (write(work)) {
      continue;
    }
  }

  private boolean write(Work work) {
    writing.lock();
    try {
      return work.writePending();
    } finally {
      writing.unlock();
    }
  }

  private void checkIfDue(Work work) {
    if (System.nanoTime() - nextCheckNanos >= 0) {
      betweenWrites(work::checkFiles);
      nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    }
  }

  private void betweenWrites(Runnable task) {
    writing.lock();
    try {
      task.run();
    } finally {
      writing.unlock();
    }
  }

  private boolean stayedIdleFor(long nanos) {
    long deadline = System.nanoTime() + nanos;
    while (!wakeRequested.get() && !stopping) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return true;
      }
      LockSupport.parkNanos(this, left);
      Thread.interrupted(); // clear it: an interrupt would close the file during the next write
    }
    return false;
  }

  private void park(Work work) {
    parked = true;
    while (!wakeRequested.get() && !writtenElsewhere && !stopping) {
      LockSupport.parkNanos(this, nextCheckNanos - System.nanoTime());
      Thread.interrupted();
      checkIfDue(work);
    }
    parked = false;
  }

  @Override
  public void wake() {
    if (!wakeRequested.getAndSet(true)) {
      LockSupport.unpark(writer);
    }
  }

  @Override
  public void writeNow() {
    Work current = work;
    boolean isInterrupted = Thread.currentThread().isInterrupted(); // writing would close the file
    if (current == null
        || stopping
        || isInterrupted
        || writing.isHeldByCurrentThread()
        || !tryWrite(current)) {
      wake();
    }
  }

  private boolean tryWrite(Work current) {
    if (!budget.isAvailable() || !writing.tryLock()) {
      return false;
    }
    try {
      long began = budget.begin();
      current.writePending();
      budget.end(began);
    } finally {
      writing.unlock();
    }
    noteWriteElsewhere();
    return true;
  }

  /**
   * Tells the writer thread that another thread has written to the log, so that the writer thread
   * calls {@link Work#onIdle} if no further write follows.
   */
  private void noteWriteElsewhere() {
    if (!writtenElsewhere) {
      writtenElsewhere = true;
      if (parked) {
        LockSupport.unpark(writer);
      }
    }
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    runInBackground(
        () -> {
          if (!stopsWithin(delay)) {
            task.run();
          }
        });
  }

  /** Waits up to {@code delay} for the scheduler to stop, and returns whether it has stopped. */
  private boolean stopsWithin(Duration delay) {
    try {
      return stopped.await(delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      return stopping; // no other code interrupts this thread
    }
  }

  @Override
  public void runInBackground(Runnable task) {
    Thread thread = new Thread(task, name + "-reserve");
    thread.setDaemon(true);
    synchronized (tasks) {
      tasks.removeIf(earlier -> !earlier.isAlive());
      tasks.add(thread);
      thread.start();
    }
  }

  @Override
  public void pause(Duration duration) {
    if (!stopping) {
      LockSupport.parkNanos(this, duration.toNanos());
    }
  }

  @Override
  public void stop() {
    stopping = true;
    stopped.countDown();
    Thread thread = writer;
    if (thread != null) {
      LockSupport.unpark(thread);
      join(thread);
    }
    writing.lock(); // waits for a write on another thread
    writing.unlock();
    List<Thread> left;
    synchronized (tasks) {
      left = List.copyOf(tasks);
    }
    left.forEach(DedicatedThreadScheduler::join);
  }

  private static void join(Thread thread) {
    if (thread == Thread.currentThread()) {
      return; // the log is closed by a callback, which this thread is running
    }
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true; // restored below, when the log is completely closed
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
