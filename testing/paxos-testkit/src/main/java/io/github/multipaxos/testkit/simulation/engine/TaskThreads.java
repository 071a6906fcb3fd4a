package io.github.multipaxos.testkit.simulation.engine;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;

/**
 * The threads of leader tasks, which block and so cannot run on the {@link Driver}'s. They take
 * turns with it: the driver goes on only while all of them wait.
 */
final class TaskThreads implements Executor {

  private static final long POLL_NANOS = 50_000;

  /** After so many polls, some seconds, a task is taken to spin, and runs beside the driver. */
  private static final int MAX_POLLS = 30_000;

  private final Queue<Thread> alive = new ConcurrentLinkedQueue<>();
  private final Queue<Thread> spinning = new ConcurrentLinkedQueue<>();

  @Override
  public void execute(Runnable task) {
    Thread thread = new Thread(task, "paxos-driven-task");
    thread.setDaemon(true);
    alive.add(thread);
    thread.start();
  }

  boolean isAnyAlive() {
    return !alive.isEmpty() || spinning.stream().anyMatch(Thread::isAlive);
  }

  /** Waits until every thread has ended or waits. */
  void awaitRest() {
    if (Thread.currentThread().isInterrupted()) {
      throw new AssertionError("the driver was interrupted");
    }
    for (int polls = 0; !alive.isEmpty() && hasMoved(); polls++) {
      if (polls > MAX_POLLS) {
        alive.removeIf(it -> isBusy(it) && spinning.add(it));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** A thread that has just ended may have woken one that was looked at before. */
  private boolean hasMoved() {
    return alive.stream().anyMatch(TaskThreads::isBusy)
        || alive.removeIf(it -> it.getState() == Thread.State.TERMINATED);
  }

  /** A thread that was woken shows that it waits until it gets a processor. */
  private static boolean isBusy(Thread thread) {
    boolean isWoken =
        thread.isInterrupted()
            || (LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker future
                && future.isReleasable());
    return switch (thread.getState()) {
      case WAITING, TIMED_WAITING -> isWoken;
      case TERMINATED -> false;
      case NEW, RUNNABLE, BLOCKED -> true;
    };
  }
}
