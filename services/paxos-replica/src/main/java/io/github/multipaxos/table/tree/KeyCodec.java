package io.github.multipaxos.table.tree;

/** What a tree on disk stores in place of the object of a key (rule ST4). Thread-safe. */
public interface KeyCodec {
  byte[] encode(Object key);

  /** Returns what a cursor shows as the key of a row. */
  Object decode(byte[] stored, byte[] sortBytes);

  /** Returns whether the keys come from another tree, so that a restore meets none twice. */
  default boolean isDerived() {
    return true;
  }
}
