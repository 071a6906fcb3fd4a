package io.github.multipaxos.client.logic;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.task.Wakeups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the callbacks of a client one after the other on one thread, and takes further threads when
 * they block or are slow. A thread for each callback would cost more than the command does, and a
 * burst of results would leave thousands of threads to compete for the cores. Thread-safe.
 */
final class Callbacks implements Executor {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.client");

  /** A callback that waits for another thread holds up the others for at most two of these. */
  private static final long CHECK_NANOS = 1_000_000;

  /** A thread that does not wait may only lack a core, and more threads would make that worse. */
  private static final int PATIENT_CHECKS = 16;

  /** Callbacks are slow if fewer than these begin between two checks. */
  private static final int QUICK_TASKS = 32;

  private static final int MAX_NEW_THREADS = 16;

  /** A process that can create no more threads would also lose its node. */
  private static final int MAX_THREADS = 512;

  /** If no callback begins for so many checks, they may all wait for one that is queued. */
  private static final int STUCK_CHECKS = 100;

  private final Executor threads;
  private final ClientClock clock;

  // The rest is guarded by this.
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  private List<Runnable> wakeups = new ArrayList<>();

  /** The worker that is relied on. The earlier ones help it when their callbacks have returned. */
  private @Nullable Worker latest;

  private boolean isWatched;
  private int waitedAtCheck;
  private long begunSinceCheck;
  private int newThreads;
  private int slowChecks;
  private int stuckChecks;
  private int busyWorkers;

  Callbacks(Executor threads, ClientClock clock) {
    this.threads = threads;
    this.clock = clock;
  }

  @Override
  public void execute(Runnable task) {
    Worker first;
    synchronized (this) {
      tasks.add(task);
      if (latest != null) {
        ensureWatched();
        return;
      }
      first = new Worker();
      latest = first;
    }
    if (Wakeups.FOR_REPLIES.wake(() -> threads.execute(first))) {
      ensureWatched();
    }
  }

  /**
   * Wakes a thread after the callbacks that wait now. They may be slow, so it does that at the next
   * check at the latest.
   */
  void wakeAfterWaiting(Runnable wakeup) {
    boolean isFirst;
    synchronized (this) {
      isFirst = wakeups.isEmpty();
      wakeups.add(wakeup);
    }
    if (isFirst) {
      execute(this::runWakeups);
    }
  }

  private void runWakeups() {
    List<Runnable> due;
    synchronized (this) {
      if (wakeups.isEmpty()) {
        return;
      }
      due = wakeups;
      wakeups = new ArrayList<>();
    }
    due.forEach(Runnable::run);
  }

  private synchronized void ensureWatched() {
    if (!isWatched) {
      watch();
    }
  }

  /** Returns whether callbacks wait, which may well send more commands. */
  synchronized boolean hasWaiting() {
    return !tasks.isEmpty();
  }

  private void watch() {
    isWatched = true;
    waitedAtCheck = tasks.size();
    begunSinceCheck = 0;
    clock.after(CHECK_NANOS, this::check);
  }

  private void check() {
    runWakeups();
    int count;
    synchronized (this) {
      slowChecks = begunSinceCheck < Math.min(waitedAtCheck, QUICK_TASKS) ? slowChecks + 1 : 0;
      boolean isHeldUp =
          slowChecks >= PATIENT_CHECKS || (slowChecks > 0 && latest != null && latest.isWaiting());
      stuckChecks = begunSinceCheck == 0 ? stuckChecks + 1 : 0;
      count = isHeldUp ? Math.min(Math.min(2 * newThreads + 1, room()), tasks.size()) : 0;
      newThreads = count;
      isWatched = false;
      if (begunSinceCheck > 0 || !tasks.isEmpty()) {
        watch();
      }
    }
    for (int i = 0; i < count; i++) {
      Worker more = new Worker();
      synchronized (this) {
        latest = more;
      }
      threads.execute(more);
    }
  }

  /** Returns how many threads may be added. A future may be waiting for a queued result. */
  private int room() {
    return latest != null && latest.isWaitingForFuture()
        ? MAX_NEW_THREADS
        : Math.min(
            MAX_NEW_THREADS,
            Math.max(MAX_THREADS - busyWorkers, stuckChecks >= STUCK_CHECKS ? 1 : 0));
  }

  private synchronized void count(int workers) {
    busyWorkers += workers;
  }

  private synchronized @Nullable Runnable next(Worker worker) {
    Runnable task = tasks.poll();
    if (task != null) {
      begunSinceCheck++;
    } else if (latest == worker) {
      latest = null;
    }
    return task;
  }

  private final class Worker implements Runnable {
    private volatile @Nullable Thread runner;

    boolean isWaiting() {
      Thread thread = runner;
      Thread.State state = thread == null ? Thread.State.NEW : thread.getState();
      return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    boolean isWaitingForFuture() {
      Thread thread = runner;
      Object blocker = thread == null ? null : LockSupport.getBlocker(thread);
      return blocker != null && blocker.getClass().getNestHost() == CompletableFuture.class;
    }

    @Override
    public void run() {
      Thread thread = Thread.currentThread();
      runner = thread;
      count(1);
      ClassLoader loader = thread.getContextClassLoader();
      for (Runnable task = next(this); task != null; task = next(this)) {
        try {
          task.run();
        } catch (Exception | Error e) { // even a checked one must not stop the later tasks
          LOG.error("a callback of a client threw", e);
        }
        // No callback inherits what another has done to the thread.
        Thread.interrupted();
        thread.setContextClassLoader(loader);
      }
      count(-1);
    }
  }
}
