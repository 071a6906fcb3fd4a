package io.github.multipaxos.table.rocksdb;

import java.util.function.LongSupplier;

/**
 * The sizes and the clock of a store. Tests choose small ones, and let calls fail.
 *
 * @param batchBytes so many bytes of changes stay in the heap
 * @param loadBytes a restore keeps so many bytes of a tree in the heap
 * @param maxSkipped a scan remembers where it has passed more removed rows than this
 * @param beforeCall runs before each call of the database
 */
record Tuning(
    long memoryBytes,
    long batchBytes,
    long loadBytes,
    int maxSkipped,
    boolean compresses,
    LongSupplier nanos,
    Runnable beforeCall) {
  static Tuning of(long memoryBytes, long batchBytes) {
    return new Tuning(memoryBytes, batchBytes, 1 << 20, 64, true, System::nanoTime, () -> {});
  }
}
