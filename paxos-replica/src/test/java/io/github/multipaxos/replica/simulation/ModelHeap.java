package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.capacity.HeapGauge;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The heap of one member: its tables, what the library and the application always need, and a cache
 * of the application. The cache has soft references, so it gives way only when the heap is full.
 */
final class ModelHeap implements HeapGauge.Heap {

  private static final long BASE_BYTES = Plan.HEAP_BYTES / 10;

  private final LongSupplier tables;
  private final BooleanSupplier hasCache;
  private long collections;

  ModelHeap(LongSupplier tables, BooleanSupplier hasCache) {
    this.tables = tables;
    this.hasCache = hasCache;
  }

  long tableBytes() {
    return tables.getAsLong();
  }

  /** Returns whether the heap has no room for the undo of a call. */
  boolean isExhaustedBy(long undoBytes) {
    return BASE_BYTES + tableBytes() + undoBytes > maxBytes();
  }

  @Override
  public long maxBytes() {
    return Plan.HEAP_BYTES;
  }

  @Override
  public long workableBytes() {
    return maxBytes();
  }

  @Override
  public long usedBytes() {
    return Math.max(BASE_BYTES + tableBytes(), hasCache.getAsBoolean() ? maxBytes() / 100 * 92 : 0);
  }

  @Override
  public long survivingBytes() {
    return usedBytes();
  }

  @Override
  public long collections() {
    return collections++;
  }
}
