package io.github.multipaxos.benchmarks.limit;

/**
 * A queue of operations. Operations with the same start time form one entry. Allocates memory only
 * when it grows.
 */
final class OperationQueue {

  private long[] startNanos = new long[16];
  private int[] operations = new int[16];
  private int first;
  private int size;

  boolean isEmpty() {
    return size == 0;
  }

  void add(long start, int count) {
    if (size == operations.length) {
      grow();
    }
    int at = at(size++);
    startNanos[at] = start;
    operations[at] = count;
  }

  /** Adds operations to the last entry. They are counted with the start time of that entry. */
  void extend(int count) {
    operations[at(size - 1)] += count;
  }

  long firstStartNanos() {
    return startNanos[first];
  }

  /** Removes up to {@code most} operations from the first entry. Returns the number removed. */
  int take(int most) {
    int taken = Math.min(most, operations[first]);
    operations[first] -= taken;
    if (operations[first] == 0) {
      first = at(1);
      size--;
    }
    return taken;
  }

  private int at(int offset) {
    return (first + offset) & (operations.length - 1);
  }

  private void grow() {
    long[] starts = new long[2 * size];
    int[] counts = new int[2 * size];
    for (int i = 0; i < size; i++) {
      starts[i] = startNanos[at(i)];
      counts[i] = operations[at(i)];
    }
    startNanos = starts;
    operations = counts;
    first = 0;
  }
}
