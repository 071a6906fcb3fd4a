package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a migration has yet to reach (rule RL8). Once it has begun, these are the keys from
 * {@code next} to {@code end}, or none if they are null.
 */
record PendingKeys(boolean hasBegun, @Nullable Object next, @Nullable Object end) {

  static final PendingKeys ALL = new PendingKeys(false, null, null);
  static final PendingKeys NONE = new PendingKeys(true, null, null);

  boolean contains(Object key, Keys order) {
    if (next == null || end == null) {
      return !hasBegun;
    }
    return order.compare(key, next) >= 0 && order.compare(key, end) <= 0;
  }

  /** Returns whether the first or the last of these keys has no row. */
  boolean lacksBound(Rows rows) {
    return next != null && end != null && (rows.bytesOf(next) == null || rows.bytesOf(end) == null);
  }

  /** Returns the range of these keys, or null if there is none. */
  @Nullable KeyRange range(Keys order) {
    if (next == null || end == null) {
      return hasBegun ? null : KeyRange.ALL;
    }
    return order.only(next).above(true).and(order.only(end).below(true));
  }
}
