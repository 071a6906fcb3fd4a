package io.github.multipaxos.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.Checksum;

/**
 * An immutable sequence of bytes. Messages and log records share such bytes without a copy.
 *
 * <p>The class does not copy the array passed to {@link #wrap}, so the caller must not modify it
 * afterwards.
 */
public final class Bytes {

  /** The empty sequence. */
  public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

  private final byte[] array;
  private final int offset;
  private final int size;

  private Bytes(byte[] array, int offset, int size) {
    this.array = array;
    this.offset = offset;
    this.size = size;
  }

  /** Wraps an array without a copy. The caller must not modify the array afterwards. */
  public static Bytes wrap(byte[] array) {
    return new Bytes(array, 0, array.length);
  }

  /** Wraps part of an array without a copy. The caller must not modify the array afterwards. */
  public static Bytes wrap(byte[] array, int offset, int size) {
    if (offset < 0 || size < 0 || size > array.length - offset) {
      throw new IndexOutOfBoundsException(
          "offset " + offset + " and size " + size + " in an array of " + array.length);
    }
    return new Bytes(array, offset, size);
  }

  /** Returns the bytes of {@code text} in UTF-8. */
  public static Bytes utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the number of bytes. */
  public int size() {
    return size;
  }

  /** Returns a read-only buffer with these bytes, positioned at the first one, without a copy. */
  public ByteBuffer buffer() {
    ByteBuffer all = ByteBuffer.wrap(array, offset, size);
    return size == array.length ? all.asReadOnlyBuffer() : all.slice().asReadOnlyBuffer();
  }

  /**
   * Writes all bytes to {@code target}, which must have at least {@link #size()} bytes remaining.
   */
  public void copyTo(ByteBuffer target) {
    target.put(array, offset, size);
  }

  /** Reads four bytes, big-endian. Until it is compiled, a buffer takes a dozen calls for that. */
  int intAt(int index) {
    int at = offset + index;
    return array[at] << 24
        | (array[at + 1] & 0xFF) << 16
        | (array[at + 2] & 0xFF) << 8
        | (array[at + 3] & 0xFF);
  }

  long longAt(int index) {
    return (long) intAt(index) << Integer.SIZE | Integer.toUnsignedLong(intAt(index + 4));
  }

  /** Returns a view of {@code length} bytes from {@code start} on, which the caller has checked. */
  Bytes slice(int start, int length) {
    return new Bytes(array, offset + start, length);
  }

  /** Updates a checksum with all bytes. */
  public void addTo(Checksum checksum) {
    checksum.update(array, offset, size);
  }

  /** Returns a copy, which the caller may modify. */
  public byte[] toArray() {
    return Arrays.copyOfRange(array, offset, offset + size);
  }

  /** Decodes the bytes as UTF-8. */
  public String toUtf8() {
    return new String(array, offset, size, StandardCharsets.UTF_8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that
        && Arrays.equals(
            array, offset, offset + size, that.array, that.offset, that.offset + that.size);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = offset; i < offset + size; i++) {
      hash = 31 * hash + array[i];
    }
    return hash;
  }

  @Override
  public String toString() {
    return size + " bytes";
  }
}
