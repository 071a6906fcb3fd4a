package io.github.multipaxos.node.apply;

import io.github.multipaxos.protocol.step.Effects.ChosenDecree;
import io.github.multipaxos.protocol.step.Effects.LeasedRead;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The FIFO work queue of the {@link Applier}, which contains chosen decrees and client read
 * requests. While the queue is full, new decrees are not queued; the {@link Applier} reads them
 * from the log instead. Any thread may add items.
 */
public final class ApplyQueue {

  private final long maxBytes;
  private final Queue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();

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

  /** Returns the head of the queue without removing it, or null if the queue is empty. */
  @Nullable Item peek() {
    return items.peek();
  }

  /** Removes the head of the queue, which must not be empty. */
  void remove() {
    if (items.remove() instanceof Item.Decided decided) {
      bytes.addAndGet(-decided.chosen().decree().bytes());
    }
  }

  boolean isEmpty() {
    return items.isEmpty();
  }
}
