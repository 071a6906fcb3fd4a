package io.github.multipaxos.table.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A row of the database (rule ST4). Its key is the number of its tree, followed by the sort bytes.
 *
 * @param content the encoded value, the encoded key, and the length of the latter
 */
@SuppressWarnings("ArrayRecordComponent") // rows are never compared
record StoredRow(byte[] sortBytes, byte[] content) {
  static byte[] keyOf(long tree, byte[] sortBytes) {
    return ByteBuffer.allocate(Long.BYTES + sortBytes.length).putLong(tree).put(sortBytes).array();
  }

  static byte[] startOf(long tree) {
    return keyOf(tree, new byte[0]);
  }

  static byte[] sortBytesIn(byte[] key) {
    return Arrays.copyOfRange(key, Long.BYTES, key.length);
  }

  static byte[] contentOf(byte[] key, byte[] value) {
    return ByteBuffer.allocate(value.length + key.length + Integer.BYTES)
        .put(value)
        .put(key)
        .putInt(key.length)
        .array();
  }

  private int valueLength() {
    int end = content.length - Integer.BYTES;
    return end - ByteBuffer.wrap(content).getInt(end);
  }

  byte[] key() {
    return Arrays.copyOfRange(content, valueLength(), content.length - Integer.BYTES);
  }

  byte[] value() {
    return Arrays.copyOf(content, valueLength());
  }
}
