package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.tree.Tree;
import org.jspecify.annotations.Nullable;

/** Looks at the encoded values of a table of the library, or of a view of one. */
public final class StoredBytes {

  private StoredBytes() {}

  /** Returns null if the key has no row. */
  public static byte @Nullable [] of(Table<?, ?> table, Object key) {
    return ((Component) table).place().bytesOf(key);
  }

  /** Returns the first row, and as many more as fit both limits. */
  @SuppressWarnings("unchecked") // the keys are those of the table
  public static <K, V> Table<K, V> head(Table<K, V> table, int maxRows, long maxBytes) {
    Tree.Cursor row = ((TableView<K, V>) table).scanVersion();
    long bytes = 0;
    for (int taken = 0; row.advance(); taken++) {
      bytes += row.value().length;
      if (taken == maxRows || (taken > 0 && bytes > maxBytes)) {
        return table.headMap((K) row.key());
      }
    }
    return table;
  }
}
