package io.github.multipaxos.operations;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs requests on a few threads. A request that blocks, for instance in the application's metrics,
 * is interrupted: after a time limit, and much earlier if other requests wait for a thread. It
 * therefore cannot keep a probe from its answer.
 */
final class RequestThreads implements Executor, AutoCloseable {

  static final int THREADS = 16;
  static final int QUEUED = 64;

  /** How long a request may take while others wait. An answer takes some milliseconds. */
  private static final long SHARED_NANOS = 100_000_000;

  private final Duration limit;
  private final ThreadPoolExecutor workers;
  private final ScheduledThreadPoolExecutor timer;
  private final Set<RequestTask> running =
      new LinkedHashSet<>(); // the oldest first; guarded by itself

  /**
   * Creates the threads.
   *
   * @param limit the longest time that a request may take
   */
  RequestThreads(Duration limit) {
    this.limit = limit;
    this.workers =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUED),
            task -> daemon(task, "paxos-operations"));
    this.workers.allowCoreThreadTimeOut(true);
    this.timer = new ScheduledThreadPoolExecutor(1, task -> daemon(task, "paxos-operations-timer"));
    this.timer.setRemoveOnCancelPolicy(true);
  }

  static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Runs a request. Rejects it if too many others wait, which closes its connection. */
  @Override
  public void execute(Runnable request) {
    workers.execute(new RequestTask(request));
    makeRoom();
  }

  /** Runs a short task once per second, and returns what ends that. */
  Runnable eachSecond(Runnable task) {
    var runs = timer.scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS); // one run after a pause
    return () -> runs.cancel(false);
  }

  /**
   * Interrupts the oldest requests, one for each that waits for a thread. Looks again later if they
   * have just begun.
   */
  private void makeRoom() {
    int waiting = workers.getQueue().size();
    if (waiting == 0) {
      return;
    }
    long now = System.nanoTime();
    for (RequestTask oldest : oldest(waiting)) {
      long left = oldest.beganNanos + SHARED_NANOS - now;
      if (left > 0) {
        timer.schedule(this::makeRoom, left, TimeUnit.NANOSECONDS);
        return;
      }
      oldest.expire();
    }
  }

  private List<RequestTask> oldest(int count) {
    synchronized (running) {
      return running.stream().limit(count).toList();
    }
  }

  @Override
  public void close() {
    workers.shutdownNow();
    timer.shutdownNow();
  }

  /** A request, which can be interrupted while it runs. */
  private final class RequestTask implements Runnable {
    private final Runnable task;
    private @Nullable Thread thread; // null while it does not run
    private volatile long beganNanos;

    RequestTask(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      begin();
      var end = timer.schedule(this::expire, limit.toNanos(), TimeUnit.NANOSECONDS);
      try {
        task.run();
      } finally {
        end.cancel(false);
        finish();
      }
    }

    private void begin() {
      beganNanos = System.nanoTime();
      synchronized (this) {
        thread = Thread.currentThread();
      }
      synchronized (running) {
        running.add(this);
      }
    }

    synchronized void expire() {
      if (thread != null) {
        thread.interrupt();
      }
    }

    /** Ends the request. An interrupt that came late must not reach the next one. */
    private void finish() {
      synchronized (running) {
        running.remove(this);
      }
      synchronized (this) {
        thread = null;
        Thread.interrupted();
      }
    }
  }
}
