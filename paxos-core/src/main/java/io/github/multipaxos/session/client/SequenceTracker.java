package io.github.multipaxos.session.client;

import java.util.TreeSet;

/**
 * Assigns sequence numbers to the commands of a session and tracks which are in flight.
 * Thread-safe.
 */
final class SequenceTracker {

  private final TreeSet<Long> incomplete = new TreeSet<>();
  private long next;

  SequenceTracker(long first) {
    this.next = first;
  }

  synchronized long take() {
    incomplete.add(next);
    return next++;
  }

  /** Marks a sequence number as completed: its command will not be retried. */
  synchronized void complete(long sequence) {
    incomplete.remove(sequence);
  }

  /** Returns the highest sequence number up to which every command is completed. */
  synchronized long completedThrough() {
    return incomplete.isEmpty() ? next - 1 : incomplete.first() - 1;
  }

  synchronized long next() {
    return next;
  }
}
