package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.tree.Tree;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks at the encoded values of a table of the library, or of a view of one. */
public final class StoredBytes {

  private static final ThreadLocal<Long> TO_COPY = ThreadLocal.withInitial(() -> 0L);

  private StoredBytes() {}

  /** Returns null if the key has no row. */
  public static byte @Nullable [] of(Table<?, ?> table, Object key) {
    return ((Component) table).place().bytesOf(key);
  }

  /** Returns the first row, and as many more as fit both limits, as a version that never ends. */
  @SuppressWarnings("unchecked") // the keys are those of the table
  public static <K, V> Table<K, V> head(Table<K, V> table, int maxRows, long maxBytes) {
    Tree.Cursor row = ((TableView<K, V>) table).scanVersion();
    long bytes = 0;
    for (int taken = 0; row.advance(); taken++) {
      bytes += row.value().length;
      if (taken == maxRows || (taken > 0 && bytes > maxBytes)) {
        return lasting(table.headMap((K) row.key()));
      }
    }
    return lasting(table);
  }

  /** Returns the size of all values. It reads every row. */
  public static long sizeOf(Table<?, ?> table) {
    long bytes = 0;
    for (Tree.Cursor row = ((TableView<?, ?>) table).scanVersion(); row.advance(); ) {
      bytes += row.value().length;
    }
    return bytes;
  }

  /** Removes the first rows, up to the one that reaches either limit. It decodes no value. */
  public static void removeHead(Table<?, ?> table, int maxRows, long maxBytes) {
    TableView<?, ?> view = (TableView<?, ?>) table;
    Tree.Cursor row = view.scanVersion();
    long bytes = 0;
    for (int removed = 0; removed < maxRows && bytes < maxBytes && row.advance(); removed++) {
      bytes += row.value().length;
      view.place().replace(row.key(), null);
    }
  }

  private static <K, V> Table<K, V> lasting(Table<K, V> table) {
    return isOnDisk(table) ? copying(Long.MAX_VALUE, ((TableView<K, V>) table)::version) : table;
  }

  public static boolean isOnDisk(Table<?, ?> table) {
    return table instanceof TableView<?, ?> view && view.isOnDisk();
  }

  /**
   * Takes versions that must outlast those of a disk (rule ST5). Each one that fits so many bytes
   * is copied to the heap.
   */
  public static <T> T copying(long maxBytes, Supplier<T> takeVersions) {
    try {
      TO_COPY.set(maxBytes);
      return takeVersions.get();
    } finally {
      TO_COPY.set(0L);
    }
  }

  /** Returns 0 outside of {@link #copying}. */
  static long bytesToCopy() {
    return TO_COPY.get();
  }
}
