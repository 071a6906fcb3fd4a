package io.github.multipaxos.concurrent;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.LogContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A few threads that many groups share. Each group submits to a {@link Lane} of its own, and the
 * lanes take turns with one task each. A lane occupies one thread at most, and the pool replaces a
 * thread while a task blocks it, so a group that floods or hangs does not stop the others.
 *
 * <p>Threads start on demand, and end after ten idle seconds. Thread-safe.
 */
public final class SharedPool implements AutoCloseable {

  /** One for each replica that a host is designed for. */
  static final int MAX_ADDED_THREADS = 256;

  /**
   * The number of checks after which a running task counts as blocked. Checks are counted instead
   * of time, so that a pause of the whole process adds no threads.
   */
  static final int PATIENCE = 10;

  /** A check counts this often if the thread waits, which a lack of CPU time does not explain. */
  private static final int HASTE = 4;

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final String name;
  private final int threads;
  private final boolean isEager;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Guards the fields below, and those of all lanes and workers. */
  private final Object lock = new Object();

  private final Deque<Lane> ready = new ArrayDeque<>();
  private final List<Worker> workers = new ArrayList<>();
  private final Deque<Worker> idle = new ArrayDeque<>();
  private int blocked;
  private int started;
  private boolean isClosed;

  /** Creates a pool of daemon threads, whose names are {@code name} and a number. */
  public SharedPool(String name, int threads) {
    this(name, threads, false);
  }

  /**
   * Returns a pool that grows sooner and faster. That would not help tasks that wait for a disk,
   * which are likely to wait for the same one.
   */
  public static SharedPool forApplicationCode(String name, int threads) {
    return new SharedPool(name, threads, true);
  }

  private SharedPool(String name, int threads, boolean isEager) {
    if (threads < 1) {
      throw new IllegalArgumentException("the pool " + name + " needs at least one thread");
    }
    this.name = name;
    this.threads = threads;
    this.isEager = isEager;
  }

  /**
   * Returns a new lane. The pool refers to it only while it has tasks.
   *
   * @param group the name for the log lines of its tasks; empty for none
   */
  public Lane lane(String group) {
    return new Lane(group);
  }

  /** Returns whether the calling thread belongs to this pool. */
  public boolean isCurrent() {
    return Thread.currentThread() instanceof Worker worker && worker.isOf(this);
  }

  /** Replaces blocked threads if lanes wait. Must be called about ten times a second. */
  public void check() {
    synchronized (lock) {
      boolean wasAllBlocked = blocked >= threads;
      for (Worker worker : workers) {
        if (worker.lane != null && worker.checks < PATIENCE) {
          boolean isWaiting = worker.getState() != Thread.State.RUNNABLE;
          worker.checks += isEager && (isWaiting || wasAllBlocked) ? HASTE : 1;
          blocked += worker.checks >= PATIENCE ? 1 : 0;
        }
      }
      for (int i = ready.size(); i > 0 && workers.size() < limit(); i--) {
        callWorker();
      }
    }
  }

  /**
   * An eager pool allows two threads for each blocked one, so that it gets past many lanes that all
   * block in a few rounds.
   */
  private int limit() {
    return threads + Math.min(MAX_ADDED_THREADS, isEager ? 2 * blocked : blocked);
  }

  private void callWorker() {
    Worker sleeper = idle.pollLast(); // the latest, so that the others can end
    if (sleeper != null) {
      sleeper.isCalled = true;
      LockSupport.unpark(sleeper);
    } else if (workers.size() < limit()) {
      Worker worker = new Worker(name + "-" + ++started);
      worker.start();
      workers.add(worker);
    }
  }

  /** Rejects further tasks, and waits up to five seconds until the queued ones have run. */
  @Override
  public void close() {
    List<Worker> last;
    synchronized (lock) {
      isClosed = true;
      while (!idle.isEmpty()) {
        callWorker();
      }
      last = List.copyOf(workers);
    }
    long end = System.nanoTime() + CLOSE_NANOS;
    try {
      for (Worker worker : last) {
        if (!worker.equals(Thread.currentThread()) && !worker.isBlocked()) {
          TimeUnit.NANOSECONDS.timedJoin(worker, end - System.nanoTime());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs its tasks one at a time, in the order of submission. */
  public final class Lane implements Executor {

    private final String group;
    private final Deque<Runnable> tasks = new ArrayDeque<>(2);
    private boolean isBusy; // in the ready queue, or running
    private boolean isShutDown;
    private boolean isAwaited;

    private Lane(String group) {
      this.group = group;
    }

    /** Queues a task, and never waits for another. What the task throws is logged. */
    @Override
    public void execute(Runnable task) {
      synchronized (lock) {
        if (isShutDown || isClosed) {
          throw new RejectedExecutionException(name + " takes no more tasks");
        }
        tasks.add(task);
        if (!isBusy) {
          ready.add(this);
          isBusy = true;
          callWorker();
        }
      }
    }

    /** Returns whether the caller runs a task of this lane. */
    public boolean isCurrent() {
      return Thread.currentThread() instanceof Worker worker && equals(worker.lane);
    }

    /** Rejects further tasks. The queued ones still run. */
    public void shutdown() {
      synchronized (lock) {
        isShutDown = true;
      }
    }

    /** Waits until no task is queued or running. Returns false if that takes too long. */
    public boolean awaitIdle(Duration limit) throws InterruptedException {
      long end = System.nanoTime() + limit.toNanos();
      synchronized (lock) {
        for (long left = limit.toNanos(); isBusy && left > 0; left = end - System.nanoTime()) {
          isAwaited = true;
          TimeUnit.NANOSECONDS.timedWait(lock, left);
        }
        return !isBusy;
      }
    }

    private void endTurn() {
      isBusy = !tasks.isEmpty();
      if (isBusy) {
        ready.add(this);
      } else if (isAwaited) {
        isAwaited = false;
        lock.notifyAll();
      }
    }
  }

  private final class Worker extends Thread {

    private @Nullable Lane lane;
    private int checks;
    private volatile boolean isCalled;

    /** Inherits nothing from the thread that happens to start it, which may be any group's. */
    Worker(String name) {
      super(null, null, name, 0, false);
      setDaemon(true);
      setContextClassLoader(loader);
    }

    boolean isOf(SharedPool pool) {
      return pool.equals(SharedPool.this);
    }

    boolean isBlocked() {
      synchronized (lock) {
        return checks >= PATIENCE;
      }
    }

    @Override
    public void run() {
      try {
        while (takeTurn()) {
          // The task of a turn is out of reach when the next one waits.
        }
      } finally {
        synchronized (lock) {
          workers.remove(this);
          idle.remove(this);
        }
      }
    }

    /** Runs a task or waits for one. Returns false if this thread must end. */
    private boolean takeTurn() {
      Runnable task = null;
      synchronized (lock) {
        endTask();
        if (workers.size() > limit() || (isClosed && ready.isEmpty())) {
          return leave();
        }
        lane = ready.poll();
        if (lane == null) {
          isCalled = false;
          idle.add(this);
        } else {
          LogContext.enter(lane.group);
          task = lane.tasks.remove();
        }
      }
      if (task == null) {
        return awaitCall();
      }
      try {
        task.run();
      } catch (Throwable e) {
        report(e);
      }
      Thread.interrupted(); // an interrupt would close the file channels of the next task
      return true;
    }

    private void endTask() {
      if (lane != null) {
        blocked -= checks >= PATIENCE ? 1 : 0;
        checks = 0;
        lane.endTurn();
        lane = null;
      }
    }

    private boolean awaitCall() {
      long end = System.nanoTime() + IDLE_NANOS;
      for (long left = IDLE_NANOS; !isCalled && left > 0; left = end - System.nanoTime()) {
        LockSupport.parkNanos(SharedPool.this, left);
        Thread.interrupted();
      }
      if (isCalled) {
        return true;
      }
      synchronized (lock) {
        return isCalled || leave();
      }
    }

    private boolean leave() {
      workers.remove(this);
      idle.remove(this);
      if (!ready.isEmpty()) {
        callWorker();
      }
      return false;
    }

    private void report(Throwable thrown) {
      try {
        LOG.error("a task failed thread={}", getName(), thrown);
      } catch (OutOfMemoryError e) {
        // The thread must go on, or the lane would never have another turn.
      }
    }
  }
}
