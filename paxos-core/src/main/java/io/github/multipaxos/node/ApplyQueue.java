package io.github.multipaxos.node;

import io.github.multipaxos.protocol.Effects.ChosenDecree;
import io.github.multipaxos.protocol.Effects.LeasedRead;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Holds decrees to apply, and reads to run between them, in order. While the queue is full, new
 * decrees are not queued; the {@link Applier} reads them from the log instead. Any thread may add
 * items.
 */
final class ApplyQueue {

  private final long maxBytes;
  private final Queue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();

  /** A piece of work of the {@link Applier}. */
  sealed interface Item {
    /** Returns the slot that must be applied before this item is processed. */
    long afterSlot();

    /** A decree to apply. */
    record Decided(ChosenDecree chosen) implements Item {
      @Override
      public long afterSlot() {
        return chosen.slot() - 1;
      }
    }

    /** A read to run. */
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
  ApplyQueue(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds a decree, unless the queue is full. */
  void add(ChosenDecree chosen) {
    if (bytes.get() < maxBytes) {
      bytes.addAndGet(chosen.decree().bytes());
      items.add(new Item.Decided(chosen));
    }
  }

  void add(long read, long afterSlot) {
    items.add(new Item.Due(read, afterSlot));
  }

  void add(LeasedRead read, long afterSlot) {
    items.add(new Item.Leased(read, afterSlot));
  }

  /** Returns the next item, or null. */
  @Nullable Item peek() {
    return items.peek();
  }

  /** Removes the item that {@link #peek} has returned. */
  void remove() {
    if (items.remove() instanceof Item.Decided decided) {
      bytes.addAndGet(-decided.chosen().decree().bytes());
    }
  }

  boolean isEmpty() {
    return items.isEmpty();
  }
}
