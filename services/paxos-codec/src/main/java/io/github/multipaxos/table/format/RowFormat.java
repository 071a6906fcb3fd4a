package io.github.multipaxos.table.format;

import java.util.function.BiConsumer;

/** How the rows of one component of the state become bytes. Thread-safe. */
public interface RowFormat {

  /** A constant, because the stack may be too full to link a lambda when a row is put. */
  BiConsumer<byte[], Object> NO_COPY = (bytes, copy) -> {};

  /** The kinds of component that have rows. */
  enum Kind {
    TABLE,
    /** It has at most one row, whose key has no bytes. */
    CELL,
    /** The value of each row is its deadline. */
    DEADLINES
  }

  Kind kind();

  /** Returns the stored name of the component. */
  String name();

  Keys keys();

  /** Encodes a key that a row already has. */
  byte[] encodeKey(Object key);

  /**
   * Encodes the key of a new row.
   *
   * @throws IllegalArgumentException if a restore would fail, or would make another key of it
   */
  byte[] encodeNewKey(Object key);

  /**
   * Encodes a value.
   *
   * @throws IllegalArgumentException if a restore would fail, or would make other bytes of it
   */
  default byte[] encodeValue(Object value) {
    return encodeValue(value, NO_COPY);
  }

  /**
   * Encodes a value likewise.
   *
   * @param onCopy gets the bytes and what decoding them returns, if the check has built that
   */
  byte[] encodeValue(Object value, BiConsumer<byte[], Object> onCopy);

  /** Returns what counts of a value in a hash: its bytes without the order of its sets and maps. */
  byte[] hashed(byte[] value);

  Object decodeKey(byte[] bytes);

  Object decodeValue(byte[] bytes);

  /** Creates what shows the rows to people. */
  PlainFormat plain();

  /** Returns whether no decoded value can change, so that one copy serves several readers. */
  boolean isImmutable();
}
