package io.github.multipaxos.node.apply;

import io.github.multipaxos.protocol.step.Effects.ChosenDecree;
import io.github.multipaxos.protocol.step.Effects.LeasedRead;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The FIFO work queue of the {@link Applier}, which contains chosen decrees and client read
 * requests. While the queue is full, new decrees are not queued; the {@link Applier} reads them
 * from the log instead. Any thread may add items.
 */
public final class ApplyQueue {

  private final long maxBytes;

  /** Apart from the rest, because the applier looks at it several times for each item. */
  private volatile @Nullable Item first;

  private final Queue<Item> rest = new ArrayDeque<>(); // guarded by this
  private long bytes; // guarded by this

  /** A work item for the {@link Applier}. */
  sealed interface Item {
    /** Returns the slot that must be applied before this item is processed. */
    long afterSlot();

    /** A chosen decree that is waiting to be applied. */
    record Decided(ChosenDecree chosen) implements Item {
      @Override
      public long afterSlot() {
        return chosen.slot() - 1;
      }
    }

    /** A client read that may run once {@code afterSlot} has been applied. */
    record Due(long read, long afterSlot) implements Item {}

    /**
     * A lease read, whose result is valid only if the leader lease has not expired when the query
     * ends.
     */
    record Leased(LeasedRead due, long afterSlot) implements Item {}
  }

  /**
   * Creates an empty queue.
   *
   * @param maxBytes the size limit for queued decrees; the last decree added may exceed it
   */
  public ApplyQueue(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds a decree, unless the queue is full. */
  synchronized void add(ChosenDecree chosen) {
    if (bytes < maxBytes) {
      bytes += chosen.decree().bytes();
      add(new Item.Decided(chosen));
    }
  }

  void add(long read, long afterSlot) {
    add(new Item.Due(read, afterSlot));
  }

  void add(LeasedRead read, long afterSlot) {
    add(new Item.Leased(read, afterSlot));
  }

  private synchronized void add(Item item) {
    if (first == null) {
      first = item;
    } else {
      rest.add(item);
    }
  }

  /** Returns the head of the queue without removing it, or null if the queue is empty. */
  @Nullable Item peek() {
    return first;
  }

  /** Removes the head of the queue, which must not be empty. */
  synchronized void remove() {
    if (first instanceof Item.Decided decided) {
      bytes -= decided.chosen().decree().bytes();
    }
    first = rest.poll();
  }

  boolean isEmpty() {
    return first == null;
  }
}
