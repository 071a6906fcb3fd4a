package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where a view finds its rows: in the live state, or by default in a version that is read-only. */
interface Place {

  /** Returns the present rows. The next write may change them, so fork what must outlast that. */
  Rows rows();

  RowFormat format();

  Keys keys();

  /** Throws if a scan that has begun here must end. */
  default void checkOpen() {}

  /** Returns whether these are the live rows of a call that must behave as below level 15. */
  default boolean isInEarlierCall() {
    return false;
  }

  /** Returns the keys that the migration of a version has yet to reach; null if there is none. */
  default @Nullable PendingKeys pending(int version) {
    return rows().pending().get(version);
  }

  /** Learns that {@code hasMigrated} has answered false. */
  default void onPendingAnswer(int version) {}

  /** Returns a place that keeps the present rows. */
  default Place version() {
    return rows().fork();
  }

  /** Returns the bytes of a key's value, or null if it has no row. */
  byte @Nullable [] bytesOf(Object key);

  /** Returns a decoded copy of a key's value, or null if it has no row. */
  default @Nullable Object get(Object key) {
    return decode(bytesOf(key));
  }

  default @Nullable Object decode(byte @Nullable [] bytes) {
    return bytes == null ? null : format().decodeValue(bytes);
  }

  default void put(Object key, Object value) {
    replace(key, encode(value));
  }

  default byte[] encode(Object value) {
    Objects.requireNonNull(value, "the state has no nulls; remove the row, or clear the cell");
    return format().encodeValue(value);
  }

  /** Stores a value, or removes the row for null. Returns the bytes that the row had. */
  default byte @Nullable [] replace(Object key, byte @Nullable [] value) {
    throw readOnly();
  }

  /** Removes all rows. */
  default void clear() {
    throw readOnly();
  }

  default UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException(
        "this is a read-only version of the state; propose a command to change the state, or copy"
            + " the version");
  }
}
