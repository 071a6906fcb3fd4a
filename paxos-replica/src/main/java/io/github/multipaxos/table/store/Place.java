package io.github.multipaxos.table.store;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where a view finds its rows: in the live state, or by default in a version that is read-only. */
interface Place {

  /** Returns the present rows. */
  Rows rows();

  /** Replaces the rows. */
  default void set(Rows next) {
    throw new UnsupportedOperationException(
        "this is a read-only version of the state; propose a command to change the state, or copy"
            + " the version");
  }

  /** Returns a place that keeps the present rows. */
  default Place version() {
    Rows now = rows();
    return () -> now;
  }

  /** Returns the bytes of a key's value, or null if it has no row. */
  default byte @Nullable [] bytesOf(Object key) {
    return rows().get(key);
  }

  /** Returns a decoded copy of a key's value, or null if it has no row. */
  default @Nullable Object get(Object key) {
    byte[] bytes = bytesOf(key);
    return bytes == null ? null : rows().format().decodeValue(bytes);
  }

  /** Stores a value, and returns the bytes of the one that it replaces. */
  default byte @Nullable [] put(Object key, Object value) {
    return replace(key, encode(value));
  }

  default byte[] encode(Object value) {
    Objects.requireNonNull(value, "the state has no nulls; remove the row, or clear the cell");
    return rows().format().encodeValue(value);
  }

  /** Stores the bytes of a value, or removes the row for null. Returns the bytes that it had. */
  default byte @Nullable [] replace(Object key, byte @Nullable [] bytes) {
    byte[] old = bytesOf(key);
    if (bytes != null) {
      checkPut(key);
    }
    set(rows().with(key, old, bytes));
    return old;
  }

  /** Throws if no row may be put with this key. */
  default void checkPut(Object key) {}
}
