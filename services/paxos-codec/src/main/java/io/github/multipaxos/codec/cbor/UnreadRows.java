package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.Versioned;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table or one of its views, captured without reading a row. It is written row by row, so that
 * the heap never holds more of it than the budget (rule BD3).
 *
 * @param rows the entries of a map, or the elements of a set
 */
record UnreadRows(Collection<?> rows) {

  static boolean suits(Object collection, ValuePath path) {
    return path.hasBudget() && collection instanceof Versioned;
  }

  /** Like any collection, the rows are captured as an array that may be empty. */
  static Object[] capture(Collection<?> rows) {
    return rows.isEmpty() ? new Object[0] : new Object[] {new UnreadRows(rows)};
  }

  /**
   * Writes the bytes that a copy of the rows would have. No encoded key is the beginning of
   * another, so whole rows sort as their keys do.
   *
   * @param value the type of the values of a map; null for a set
   */
  void write(Element key, @Nullable Element value, KeyOrder order, CborWriter out) {
    int count = rows.size();
    out.path().requireRoom((long) out.size() + count);
    if (value == null) {
      out.startArray(count);
    } else {
      out.startMap(count);
    }
    int[] starts = new int[count + 1];
    starts[0] = out.size();
    int written = 0;
    for (Object row : rows) {
      if (value == null) {
        key.write(key.capture(row, out.path()), out);
      } else {
        Map.Entry<?, ?> entry = (Map.Entry<?, ?>) row;
        key.write(key.capture(entry.getKey(), out.path()), out);
        value.write(value.capture(entry.getValue(), out.path()), out);
      }
      starts[++written] = out.size();
    }
    if (order.isSortedAtWrite(count, out.path())) {
      out.sortPieces(starts, count);
    }
    out.end();
  }
}
