package io.github.multipaxos.replica.capacity;

import java.util.function.LongSupplier;

/**
 * Decides whether the heap has room for more rows (rule BD5). Thread-safe.
 *
 * <p>What ordinary collections leave behind includes the garbage of the old generation, so it can
 * show that there is room, but not that there is none. Only a collection of the whole heap shows
 * that. A member that refuses work allocates too little to cause one, so the gauge asks for it.
 * That pauses the process, and therefore the gauge extrapolates its last measurement by the
 * estimated size of the tables for as long as that is safe.
 */
public final class HeapGauge {

  /** What the gauge needs to know about a heap. */
  public interface Heap {
    /** Returns the size of the whole heap. */
    long maxBytes();

    /** Returns how much the collector can keep alive and still work, at most the whole heap. */
    long workableBytes();

    /** Returns what is in use, with all garbage. */
    long usedBytes();

    /** Returns what has survived the collections so far, which may have become garbage since. */
    long survivingBytes();

    /** Returns a number that changes with each collection. */
    long collections();

    /** Collects the whole heap, and returns false if the JVM does not do that on request. */
    boolean collect();
  }

  /** The rest is for commands under way, snapshots, a restart, and the collector itself. */
  private static final int FULL_PERCENT = 85;

  /** Those need about this much even in a small heap, unless it is more than a third of it. */
  private static final long MIN_RESERVE_BYTES = 16 << 20;

  /** Smaller tables have not filled the heap, and to refuse their commands would not save it. */
  private static final int BLAMELESS_PERCENT = 5;

  /** A row may take this many times its estimate, as when G1 gives it a region of its own. */
  private static final int WORST_FACTOR = 2;

  /** Tables must grow by the heap divided by this before their growth causes a collection. */
  private static final int STEPS = 200;

  private static final long MIN_WAIT_NANOS = 1_000_000_000;
  private static final long MAX_WAIT_NANOS = 64 * MIN_WAIT_NANOS;

  /** A measurement is not repeated for this many times its duration, unless growth demands it. */
  private static final int WAIT_PER_PAUSE = 50;

  private final Heap heap;
  private final LongSupplier nanos;
  private volatile boolean isFull;

  /** What is alive while the tables have the size {@link #measuredTables}. */
  private long liveBytes;

  private long measuredTables;

  /** Whether the last measurement found the heap full, and little has been removed since. */
  private boolean wasFoundFull;

  private long dueNanos;
  private long waitNanos = MIN_WAIT_NANOS;
  private long collections;
  private long tablesAtCollection;
  private long lastTables;

  HeapGauge(Heap heap, LongSupplier nanos) {
    this.heap = heap;
    this.nanos = nanos;
    this.dueNanos = nanos.getAsLong();
  }

  /** Returns whether the last call of {@link #reachedLimit} has found no room. */
  boolean isFull() {
    return isFull;
  }

  /** Returns the limit that all tables of the process have reached, or 0 if they have room. */
  synchronized long reachedLimit(long tables) {
    if (tables < measuredTables) {
      liveBytes -= measuredTables - tables;
      measuredTables = tables;
    }
    long blameless = heap.maxBytes() * BLAMELESS_PERCENT / 100;
    long excess = tables < blameless ? -1 : excess(tables);
    lastTables = tables;
    isFull = excess >= 0;
    return isFull ? Math.max(blameless, tables - excess) : 0;
  }

  /** Returns by how much the heap is too full, which is negative if it has room. */
  private long excess(long tables) {
    long max = heap.maxBytes();
    long reserve = Math.max(max * (100 - FULL_PERCENT) / 100, Math.min(MIN_RESERVE_BYTES, max / 3));
    long full = Math.min(max - reserve, heap.workableBytes());
    if (wasFoundFull && liveBytes < full - reserve / 2) {
      // A snapshot or a reader may still hold the removed rows, so the next doubt is settled anew.
      wasFoundFull = false;
      dueNanos = nanos.getAsLong();
    }
    long growth = tables - measuredTables;
    long atMost = liveAtMost(tables);
    if (atMost < full) {
      liveBytes = Math.min(liveBytes, atMost - growth);
      return -1;
    }
    boolean hasGrown = growth >= max / STEPS;
    boolean isDue = nanos.getAsLong() - dueNanos >= 0;
    if (isDue
        ? hasGrown || liveBytes + growth >= full
        : hasGrown && !wasFoundFull && liveBytes + WORST_FACTOR * growth >= full) {
      measure(tables, full);
    }
    return liveBytes + (tables - measuredTables) - full;
  }

  /** Rows that were added after the last collection have not survived one yet. */
  private long liveAtMost(long tables) {
    long count = heap.collections();
    tablesAtCollection = Math.min(tables, count != collections ? lastTables : tablesAtCollection);
    collections = count;
    return Math.min(
        heap.usedBytes(), heap.survivingBytes() + WORST_FACTOR * (tables - tablesAtCollection));
  }

  private void measure(long tables, long full) {
    long began = nanos.getAsLong();
    // Without a collection, garbage cannot be told from the rest, so only the estimate counts.
    liveBytes = heap.collect() ? heap.survivingBytes() : tables + tables / 4;
    long ended = nanos.getAsLong();
    measuredTables = tables;
    waitNanos = wasFoundFull ? Math.min(2 * waitNanos, MAX_WAIT_NANOS) : MIN_WAIT_NANOS;
    wasFoundFull = liveBytes >= full;
    dueNanos = ended + Math.max(waitNanos, WAIT_PER_PAUSE * (ended - began));
  }
}
