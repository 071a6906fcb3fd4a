package io.github.multipaxos.retry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Operations that are not sent yet, in the order of their arrival, each with a deadline. Deadlines
 * are compared by their difference, so a clock may overflow. Not thread-safe.
 *
 * @param <T> the type of the operations
 */
public final class WaitingLine<T> {

  private final Queue<T> waiting = new ArrayDeque<>(0);
  private final ToLongFunction<T> deadline;
  private long earliest;

  /** Creates an empty line. */
  public WaitingLine(ToLongFunction<T> deadline) {
    this.deadline = deadline;
  }

  /** Puts an operation at the end. */
  public void add(T operation) {
    long its = deadline.applyAsLong(operation);
    earliest = waiting.isEmpty() || its - earliest < 0 ? its : earliest;
    waiting.add(operation);
  }

  /** Returns the first operation, or null. */
  public @Nullable T peek() {
    return waiting.peek();
  }

  /** Removes and returns the first operation, or returns null. */
  public @Nullable T poll() {
    return waiting.poll();
  }

  public int size() {
    return waiting.size();
  }

  /** Returns a time before which no operation of a line that is not empty is due. */
  public long earliest() {
    return earliest;
  }

  /** Removes the operations whose deadline is not after a time, and returns them in order. */
  public List<T> removeDueBy(long time) {
    List<T> due = new ArrayList<>();
    if (earliest - time <= 0) {
      boolean hasKeptOne = false;
      for (int left = waiting.size(); left > 0; left--) {
        T next = waiting.remove();
        long its = deadline.applyAsLong(next);
        if (its - time <= 0) {
          due.add(next);
        } else {
          earliest = !hasKeptOne || its - earliest < 0 ? its : earliest;
          hasKeptOne = true;
          waiting.add(next);
        }
      }
    }
    return due;
  }

  /** Removes all operations, and returns them in order. */
  public List<T> removeAll() {
    List<T> all = new ArrayList<>(waiting);
    waiting.clear();
    return all;
  }
}
