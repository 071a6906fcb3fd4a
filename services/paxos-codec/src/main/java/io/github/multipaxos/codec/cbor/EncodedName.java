package io.github.multipaxos.codec.cbor;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A stored name in CBOR. Most are short, and are compared and copied as two words. */
final class EncodedName {

  /** Reads and writes eight bytes of an array, the highest first. */
  static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  static final int SHORT_BYTES = 2 * Long.BYTES;

  private final byte[] bytes;
  private final int length;
  private final long first;
  private final long second;
  private final long firstMask;
  private final long secondMask;

  EncodedName(String name) {
    bytes = TypeResolver.encoded(name);
    length = bytes.length;
    ByteBuffer words = ByteBuffer.wrap(Arrays.copyOf(bytes, SHORT_BYTES));
    first = words.getLong();
    second = words.getLong();
    firstMask = mask(length);
    secondMask = mask(length - Long.BYTES);
  }

  private static long mask(int count) {
    return count <= 0 ? 0 : -1L << (Byte.SIZE * Math.max(0, Long.BYTES - count));
  }

  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  /**
   * Compares with an array that has this length, and {@link #SHORT_BYTES}, from the position on.
   */
  boolean isAt(byte[] array, int position) {
    if (length > SHORT_BYTES) {
      return Arrays.equals(array, position, position + length, bytes, 0, length);
    }
    long one = (long) WORD.get(array, position);
    long two = (long) WORD.get(array, position + Long.BYTES);
    return (one & firstMask) == first && (two & secondMask) == second;
  }

  /** Writes {@link #SHORT_BYTES}, which begin with this name. */
  void putShort(byte[] array, int position) {
    WORD.set(array, position, first);
    WORD.set(array, position + Long.BYTES, second);
  }
}
