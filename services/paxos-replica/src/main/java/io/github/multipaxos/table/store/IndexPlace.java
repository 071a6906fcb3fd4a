package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.index.Index;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows an index of a live table, or of a version, as read-only rows (rule IX3).
 *
 * @param number the position of the index among those of the table
 */
record IndexPlace(Place table, int number, boolean showsUnindexed) implements Place {

  static IndexPlace of(Place table, Index<?, ?> index, boolean showsUnindexed) {
    IndexRule wanted = IndexRule.of(index);
    List<IndexRows> all = table.rows().indexes();
    for (int i = 0; i < all.size(); i++) {
      IndexRule declared = all.get(i).function().rule();
      if (declared.name().equals(wanted.name()) && declared.function().equals(wanted.function())) {
        return new IndexPlace(table, i, showsUnindexed);
      }
    }
    throw new IllegalArgumentException(
        "this index '"
            + index
            + "' is not declared for the table "
            + table.format().name()
            + ", or is used on a view of another index; keep it in a static final field, and pass that to declareIndex(…) in the constructor of the state machine");
  }

  /** Returns the order of the indexed values. */
  Keys values() {
    IndexFunction function = table.rows().indexes().get(number).function();
    return table.isInEarlierCall() ? function.valuesWithoutNulls() : function.values();
  }

  /** Returns whether the index can be searched for a null component. */
  boolean takesNulls() {
    return !values().isNatural() && !table.isInEarlierCall();
  }

  KeyRange matching(Object... prefix) {
    try {
      return values().matching(prefix);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          table.rows().indexes().get(number).function()
              + " cannot be searched by "
              + Stream.of(prefix)
                  .map(it -> it == null ? null : it.getClass().getSimpleName())
                  .toList()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  @Override
  public Rows rows() {
    Rows rows = table.rows();
    IndexRows index = rows.indexes().get(number);
    if (table.isInEarlierCall()) {
      return rows.showing(
          showsUnindexed ? index.earlierUnindexed(rows) : index.earlierEntries(rows));
    }
    return rows.showing(showsUnindexed ? index.unindexed() : index.completeEntries(rows));
  }

  @Override
  public RowFormat format() {
    return table.format();
  }

  @Override
  public Keys keys() {
    return !showsUnindexed && table.isInEarlierCall()
        ? IndexRows.orderOf(values(), table.keys())
        : rows().keys();
  }

  @Override
  public byte @Nullable [] bytesOf(Object key) {
    return rows().bytesOf(keys().checked(key));
  }

  @Override
  public UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException(
        "the view of an index is read-only; put or remove the row in its table, with the key() of its Indexed");
  }

  @Override
  public void checkOpen() {
    table.checkOpen();
  }
}
