package io.github.multipaxos.table.rocksdb;

import com.sun.management.OperatingSystemMXBean;
import io.github.multipaxos.logging.AsyncLogger;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;

/**
 * The one cache of the process, which also accounts for filters, indexes and write buffers (rule
 * ST9).
 */
final class Budget {
  private static @Nullable Budget shared;

  final long bytes;
  final LRUCache cache;
  final WriteBufferManager buffers;
  private int users;

  private Budget(long bytes) {
    this.bytes = bytes;
    // Filters and indexes have priority in one half. A strict limit would fail reads.
    cache = new LRUCache(bytes, 2, false, 0.5);
    buffers = new WriteBufferManager(bytes / 2, cache);
  }

  /** Returns the budget, whose size is that of its first user. */
  static synchronized Budget acquire(long bytes) {
    Logger log = AsyncLogger.of(Budget.class);
    if (shared == null) {
      shared = new Budget(bytes);
      warning(Runtime.getRuntime().maxMemory(), bytes, totalMemory()).ifPresent(log::warn);
    } else if (shared.bytes != bytes) {
      log.warn(
          "tables.memory stays {} MiB, because all groups of a process share it; give them the same value",
          shared.bytes >> 20);
    }
    shared.users++;
    return shared;
  }

  static synchronized void release(Budget budget) {
    if (--budget.users == 0) {
      budget.buffers.close();
      budget.cache.close();
      shared = null;
    }
  }

  /** Returns whether the write buffers, which are pinned in the cache, have half of their share. */
  boolean isShort() {
    return cache.getPinnedUsage() > bytes / 4;
  }

  private static long totalMemory() {
    try {
      return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    } catch (LinkageError | RuntimeException e) { // A runtime made by jlink may lack that module.
      return Long.MAX_VALUE;
    }
  }

  static Optional<String> warning(long heap, long budget, long total) {
    return heap <= total - 2 * budget
        ? Optional.empty()
        : Optional.of(
            "the heap of %d MiB and twice tables.memory of %d MiB exceed the memory of %d MiB, so the system may kill this process; lower -Xmx or tables.memory, or give it more memory"
                .formatted(heap >> 20, budget >> 20, total >> 20));
  }
}
