package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the entries of an index in the heap share the bytes of their rows (rule IX8).
 * That spares a scan its lookups, and costs each update a search. No result depends on it.
 */
final class IndexUse {

  /** A small table is in the processor's cache, so its lookups are cheap. */
  private static final int MIN_LOOKUPS = 1024;

  /** The lookups that no later update has outweighed. It is rough, so threads may lose counts. */
  private int lookups;

  private boolean sharesRows;

  /** The entries that may still lack the bytes which they should share; null if there are none. */
  @Nullable KeyRange unfilled;

  /** Counts the rows that a scan has looked up. Any thread may call it. */
  void onLookups(int rows) {
    lookups = Math.min(lookups, Integer.MAX_VALUE - rows) + rows;
  }

  /** Counts an update that has left the index alone. */
  void onSparedUpdate() {
    lookups = Math.max(0, lookups - 1);
  }

  /** Returns whether each write must give its entry the bytes of the row. That never ends. */
  boolean sharesRows() {
    return sharesRows;
  }

  /** Begins to share if the scans have outweighed the updates by the size of the index. */
  void review(int entries) {
    if (!sharesRows && lookups > Math.max(MIN_LOOKUPS, entries)) {
      sharesRows = true;
      unfilled = KeyRange.ALL;
    }
  }
}
