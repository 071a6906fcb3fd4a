package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.capacity.HeapGauge;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The heap of one member: its tables, the rows that queries keep, what the library and the
 * application always need, and a cache of the application. The cache has soft references, so it
 * gives way only when the heap is full.
 */
final class ModelHeap implements HeapGauge.Heap {

  final KeptRows kept = new KeptRows();

  /** Whether the tables keep the application's own objects as keys. */
  boolean sharesKeys;

  private final Plan plan;
  private final long maxBytes;
  private final LongSupplier tables;
  private final BooleanSupplier hasCache;
  private long collections;

  /** The part of the tables that has been restored, and so shares no objects. */
  private long restoredBytes;

  ModelHeap(Plan plan, long maxBytes, LongSupplier tables, BooleanSupplier hasCache) {
    this.plan = plan;
    this.maxBytes = maxBytes;
    this.tables = tables;
    this.hasCache = hasCache;
  }

  /** Returns the library's estimate, which is what the tables take after a restore. */
  long tableBytes() {
    return tables.getAsLong();
  }

  void onRestore() {
    restoredBytes = tableBytes();
  }

  private long bytesWithoutVersions() {
    long estimate = tableBytes();
    restoredBytes = Math.min(restoredBytes, estimate);
    long shared = sharesKeys ? (estimate - restoredBytes) / 100 * plan.sharedPercent() : 0;
    return plan.ownBytes() + estimate - shared;
  }

  /** Returns whether the heap has no room for the undo of a call. */
  boolean isExhaustedBy(long undoBytes) {
    return bytesWithoutVersions() + Math.max(kept.bytes(), undoBytes) > maxBytes;
  }

  /** The manual asks for room for a copy of large tables, which a running query can keep. */
  boolean lacksRoomForACopy() {
    long largest = Math.max(tableBytes(), kept.largestTableBytes());
    return 5 * largest >= 2 * maxBytes && kept.bytes() > 0 && !isExhaustedByTables();
  }

  boolean isExhaustedByTables() {
    return bytesWithoutVersions() > maxBytes;
  }

  @Override
  public long maxBytes() {
    return maxBytes;
  }

  @Override
  public long workableBytes() {
    return maxBytes();
  }

  @Override
  public long usedBytes() {
    return Math.max(
        bytesWithoutVersions() + kept.bytes(), hasCache.getAsBoolean() ? maxBytes() / 100 * 92 : 0);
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
