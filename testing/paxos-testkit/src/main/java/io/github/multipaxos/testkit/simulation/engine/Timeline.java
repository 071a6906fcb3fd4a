package io.github.multipaxos.testkit.simulation.engine;

import java.util.PriorityQueue;

/**
 * A queue of tasks in virtual time. Time does not pass while a task runs, and jumps to the time of
 * the next task, so an idle hour costs nothing. Tasks due at the same nanosecond run in the order
 * in which they were planned. Not thread-safe.
 */
public final class Timeline {

  private final PriorityQueue<Planned> queue = new PriorityQueue<>(1024);
  private long nanos;
  private long planned;
  private long done;

  private record Planned(long nanos, long order, Runnable task) implements Comparable<Planned> {
    @Override
    public int compareTo(Planned other) {
      int byTime = Long.compare(nanos, other.nanos);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /** Creates an empty timeline at time 0. */
  public Timeline() {}

  /** Returns the true time, which no node knows. */
  public long nanos() {
    return nanos;
  }

  /** Returns how many tasks have run. */
  public long done() {
    return done;
  }

  /** Plans a task to run {@code delayNanos} from now; a negative delay counts as 0. */
  public void after(long delayNanos, Runnable task) {
    queue.add(new Planned(nanos + Math.max(0, delayNanos), planned++, task));
  }

  /**
   * Runs the next task that is due by {@code throughNanos}. If there is none, advances the time to
   * {@code throughNanos} and returns false.
   */
  public boolean runNext(long throughNanos) {
    Planned next = queue.peek();
    if (next == null || next.nanos > throughNanos) {
      nanos = Math.max(nanos, throughNanos);
      return false;
    }
    queue.remove();
    nanos = next.nanos;
    done++;
    next.task.run();
    return true;
  }
}
