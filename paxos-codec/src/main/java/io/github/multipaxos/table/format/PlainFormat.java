package io.github.multipaxos.table.format;

import org.jspecify.annotations.Nullable;

/**
 * Shows the rows of one component in the forms of {@code CborView}, but under their present names.
 * It shows the stored bytes, so it reveals nothing that an accessor has masked. Thread-safe.
 */
public interface PlainFormat {

  @Nullable Object key(byte[] encoded);

  @Nullable Object value(byte[] encoded);

  /** Returns whether each value is a record. */
  boolean hasRecords();

  /** Describes the type of the keys as in Java, with the components of a record. */
  String keyType();

  /** Describes the type of the values likewise. */
  String valueType();
}
