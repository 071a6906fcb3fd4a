package io.github.multipaxos.replica.capacity;

import java.util.Optional;

/**
 * Derives the limit of all tables of a process from what ordinary collections report (rule BD5). It
 * never asks for a collection, because all members would pause at the same moment. Thread-safe.
 *
 * <p>A report may include garbage, so it can prove that there is room, but not that there is none.
 * A report that shows room therefore raises the limit. One that shows little room lowers the limit,
 * but lets the tables take a part of what is still free. That growth makes the collector work, and
 * if the heap was full of garbage, a later report raises the limit again.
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

    /** Returns what has survived the collections so far, which may include garbage. */
    long survivingBytes();

    /** Returns a number that changes with each collection that {@link #survivingBytes} reflects. */
    long collections();

    /** Returns the room that stays unused behind an array of so many bytes. */
    default long paddingOf(long length) {
      return 0;
    }

    /** Returns why tables could exhaust this heap before the gauge notices, if they could. */
    default Optional<String> blindSpot() {
      return Optional.empty();
    }
  }

  /** The rest is for commands under way, snapshots, a restart, and the collector itself. */
  private static final int FULL_PERCENT = 85;

  /** Those need about this much even in a small heap, unless it is more than a third of it. */
  private static final long MIN_RESERVE_BYTES = 16 << 20;

  /** Beside smaller tables, other data fills the heap, and may be a cache that gives way. */
  private static final int BLAMELESS_PERCENT = 25;

  /** A row may take this many times its estimate, as when G1 gives it a region of its own. */
  private static final int WORST_FACTOR = 2;

  /** After any report, the tables may still grow by what is free, divided by this. */
  private static final int PARTS_OF_FREE = 3;

  private final Heap heap;
  private volatile boolean isFull;
  private long limit;
  private long collections;
  private long tablesAtCollection;

  HeapGauge(Heap heap) {
    this.heap = heap;
  }

  long maxBytes() {
    return heap.maxBytes();
  }

  /** Returns whether the last call of {@link #reachedLimit} has found no room. */
  boolean isFull() {
    return isFull;
  }

  /** Returns the limit that all tables of the process have reached, or 0 if they have room. */
  synchronized long reachedLimit(long tables) {
    long blameless = heap.maxBytes() * BLAMELESS_PERCENT / 100;
    // Small tables may double, so that garbage does not stop them at their first report.
    limit = Math.max(blameless, tables < blameless ? 2 * tables : reportedLimit(tables));
    isFull = tables >= limit;
    return isFull ? limit : 0;
  }

  private long reportedLimit(long tables) {
    long max = heap.maxBytes();
    long reserve = Math.max(max * (100 - FULL_PERCENT) / 100, Math.min(MIN_RESERVE_BYTES, max / 3));
    long room = Math.min(max - reserve, heap.workableBytes()) - occupiedBytes(tables);
    long atLeast = tables + (room > 0 ? room / WORST_FACTOR : room);
    long atMost = tables + (room + reserve) / PARTS_OF_FREE;
    return Math.max(atLeast, Math.min(limit, atMost));
  }

  /**
   * Returns the last report, corrected by the rows that were added or removed since. A restore
   * needs the whole estimate, even if the collector lets rows share their texts until then.
   */
  private long occupiedBytes(long tables) {
    long count = heap.collections();
    if (count != collections) {
      collections = count;
      tablesAtCollection = tables;
    }
    long rest = Math.max(0, heap.survivingBytes() - tablesAtCollection);
    return Math.max(tables, Math.min(heap.usedBytes(), tables + rest));
  }
}
