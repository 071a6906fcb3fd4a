package io.github.multipaxos.codec.cbor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link CborWriter} writes. Invalid input causes an {@link IllegalArgumentException}
 * and no other exception. Memory is allocated only in proportion to bytes that exist, whatever a
 * length claims.
 */
final class CborReader {

  /** The result of {@link #readSmall} if the value is of another kind. */
  static final int OTHER = -1;

  private static final char REPLACEMENT = '\uFFFD';
  private static final int STREAM_BYTES = 8 << 10;

  /** The length of the largest array that every JVM can create. */
  private static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

  /** Follows the bytes in the array, so that whole words can be read up to their end. */
  private static final int PADDING = EncodedName.SHORT_BYTES;

  private final byte[] in;
  private int position;
  private int limit;
  private final @Nullable InputStream source;
  private final ValuePath path;

  /** How many announced values have not begun. Each has a byte, which may be read ahead. */
  private long dueValues = 1;

  /** Reads a copy of the remaining bytes: a read-only buffer hides its array, and is slower. */
  CborReader(ByteBuffer bytes, ValuePath path) {
    this.limit = bytes.remaining();
    this.in = new byte[limit + PADDING];
    bytes.get(bytes.position(), in, 0, limit);
    this.source = null;
    this.path = path;
  }

  CborReader(byte[] bytes, ValuePath path) {
    this.limit = bytes.length;
    this.in = Arrays.copyOf(bytes, limit + PADDING);
    this.source = null;
    this.path = path;
  }

  /**
   * Reads one value of a stream, and no byte after it. Failures become an {@link
   * UncheckedIOException}.
   */
  CborReader(InputStream source, ValuePath path) {
    this.in = new byte[STREAM_BYTES + PADDING];
    this.source = source;
    this.path = path;
  }

  ValuePath path() {
    return path;
  }

  /** Returns the argument for {@link #rewind}, or {@link #OTHER} for a stream. */
  int position() {
    return source == null ? position : OTHER;
  }

  long dueValues() {
    return dueValues;
  }

  void rewind(int earlierPosition, long earlierDueValues) {
    position = earlierPosition;
    dueValues = earlierDueValues;
  }

  /** Returns the first byte of the next value, and reads nothing. */
  int peek() {
    need(1);
    return in[position] & 0xFF;
  }

  int nextMajorType() {
    return peek() >> MajorType.SHIFT;
  }

  long readInteger() {
    int first = readByte();
    int major = first >> MajorType.SHIFT;
    if (major > MajorType.NEGATIVE) {
      throw unexpected("an integer", first);
    }
    long argument = readArgument(first);
    if (argument < 0) {
      throw path.error("the integer has more than 64 bits");
    }
    return major == MajorType.UNSIGNED ? argument : ~argument;
  }

  double readDouble() {
    int first = readByte();
    if (first != MajorType.DOUBLE) {
      throw unexpected("a floating-point number", first);
    }
    return Double.longBitsToDouble(readBigEndian(Double.BYTES));
  }

  boolean readBoolean() {
    int first = readByte();
    if (first != MajorType.FALSE && first != MajorType.TRUE) {
      throw unexpected("a boolean", first);
    }
    return first == MajorType.TRUE;
  }

  String readText() {
    if (path.isState() && follows(Wtf8.TAG)) {
      position += Wtf8.TAG.length;
      return Wtf8.decode(readBytes(), path);
    }
    int length = readLength(MajorType.TEXT, "a text");
    if (length > remaining()) {
      return text(readContent(length), 0, length);
    }
    position += length;
    return text(in, position - length, length);
  }

  private String text(byte[] utf8, int start, int length) {
    String text = new String(utf8, start, length, StandardCharsets.UTF_8);
    // Invalid bytes become replacement characters, which may also be part of the text.
    if (text.indexOf(REPLACEMENT) >= 0
        && !Arrays.equals(
            text.getBytes(StandardCharsets.UTF_8),
            Arrays.copyOfRange(utf8, start, start + length))) {
      throw path.error("the text is not valid UTF-8");
    }
    return text;
  }

  byte[] readBytes() {
    return readContent(readLength(MajorType.BYTES, "a byte string"));
  }

  private byte[] readContent(int length) {
    byte[] content = new byte[Math.min(length, capacity())];
    int filled = 0;
    while (filled < length) {
      need(Math.min(length - filled, capacity()));
      if (filled == content.length) {
        content = Arrays.copyOf(content, (int) Math.min(length, 2L * filled));
      }
      int count = Math.min(remaining(), content.length - filled);
      System.arraycopy(in, position, content, filled, count);
      position += count;
      filled += count;
    }
    return content;
  }

  /** Starts an array and returns the number of its elements. {@link #end} must follow them. */
  int startArray() {
    int count = readLength(MajorType.ARRAY, "an array");
    dueValues += count;
    path.enter();
    return count;
  }

  /** Starts a map and returns the number of its entries. {@link #end} must follow them. */
  int startMap() {
    int count = readLength(MajorType.MAP, "a map");
    dueValues += 2L * count;
    path.enter();
    return count;
  }

  /** Ends an array or a map. */
  void end() {
    path.leave();
  }

  /** Skips the next value if it is the given name. Returns whether it is. */
  boolean skipIf(EncodedName name) {
    if (name.length() <= remaining() ? name.isAt(in, position) : follows(name.bytes())) {
      position += name.length();
      dueValues--;
      return true;
    }
    return false;
  }

  /** Reads only as far as the bytes agree, because a shorter value may be the last of a stream. */
  private boolean follows(byte[] encoded) {
    for (int i = 0; i < encoded.length; i++) {
      if (!has(i + 1) || in[position + i] != encoded[i]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Reads the head of the next value if it has that major type and an argument that fits an int,
   * and returns the argument. It cannot fail, and otherwise reads nothing.
   */
  int readSmall(int major) {
    long word = (long) EncodedName.WORD.get(in, position);
    int argument = (int) (word >>> 56) - (major << MajorType.SHIFT);
    int length = 1;
    if (argument >= MajorType.ONE_BYTE && argument < MajorType.EIGHT_BYTES) {
      int count = 1 << (argument - MajorType.ONE_BYTE);
      argument = (int) (word << Byte.SIZE >>> (Long.SIZE - Byte.SIZE * count));
      length += count;
    } else if (argument >= MajorType.ONE_BYTE) {
      return OTHER;
    }
    if (argument < 0 || length > remaining()) {
      return OTHER;
    }
    position += length;
    dueValues--;
    return argument;
  }

  /** Skips the next value if it is null. Returns whether it is. */
  boolean skipNull() {
    if (!has(1) || in[position] != (byte) MajorType.NULL) {
      return false;
    }
    readByte();
    return true;
  }

  /** Skips the next value, of any type. */
  void skip() {
    int first = has(1) ? in[position] & 0xFF : 0;
    switch (first >> MajorType.SHIFT) {
      case MajorType.UNSIGNED, MajorType.NEGATIVE -> readInteger();
      case MajorType.BYTES, MajorType.TEXT -> skipBytes(readLength(first >> MajorType.SHIFT, ""));
      case MajorType.ARRAY -> skipAll(startArray());
      case MajorType.MAP -> skipAll(2L * startMap());
      default -> {
        if (first == MajorType.DOUBLE) {
          readDouble();
        } else if (follows(Wtf8.TAG)) {
          readText();
        } else if (!skipNull()) {
          readBoolean();
        }
      }
    }
  }

  /** Skips a value, and returns its number of entries if it is a map, and otherwise 0. */
  int skipCounting() {
    if (!has(1) || (in[position] & 0xFF) >> MajorType.SHIFT != MajorType.MAP) {
      skip();
      return 0;
    }
    int entries = startMap();
    skipAll(2L * entries);
    return entries;
  }

  private void skipBytes(int length) {
    int left = length;
    while (left > 0) {
      need(Math.min(left, capacity()));
      int count = Math.min(left, remaining());
      position += count;
      left -= count;
    }
  }

  private void skipAll(long count) {
    for (long i = 0; i < count; i++) {
      skip();
    }
    end();
  }

  /** Throws an exception if there are bytes after the last value. */
  void finish() {
    if (position < limit) {
      throw path.error("unexpected bytes follow the value: " + remaining());
    }
  }

  /**
   * Reads the length of a text or byte string, or the number of elements of an array or map. Each
   * byte or element takes at least one byte, so it is at most the number of remaining bytes, if
   * that is known.
   */
  private int readLength(int major, String expected) {
    long length = readSmall(major);
    if (length == OTHER) {
      int first = readByte();
      if (first >> MajorType.SHIFT != major) {
        throw unexpected(expected, first);
      }
      length = readArgument(first);
    }
    if (length < 0 || length > (source == null ? remaining() : MAX_LENGTH)) {
      throw truncated();
    }
    return (int) length;
  }

  /** Reads an unsigned 64-bit argument: one above {@link Long#MAX_VALUE} is negative. */
  private long readArgument(int first) {
    int argument = first & MajorType.ARGUMENT;
    if (argument < MajorType.ONE_BYTE) {
      return argument;
    }
    if (argument > MajorType.EIGHT_BYTES) {
      throw path.error("the bytes were not written by CborCodec: values of unknown length");
    }
    return readBigEndian(1 << (argument - MajorType.ONE_BYTE));
  }

  private long readBigEndian(int count) {
    need(count);
    long value = (long) EncodedName.WORD.get(in, position) >>> (Long.SIZE - Byte.SIZE * count);
    position += count;
    return value;
  }

  /** Reads the first byte of a value. */
  private int readByte() {
    need(1);
    dueValues--;
    return in[position++] & 0xFF;
  }

  private int capacity() {
    return in.length - PADDING;
  }

  private int remaining() {
    return limit - position;
  }

  private void need(int count) {
    if (!has(count)) {
      throw truncated();
    }
  }

  /** Returns whether the buffer has that many bytes, after it was refilled from the stream. */
  private boolean has(int count) {
    if (remaining() < count && source != null) {
      refill(source, count);
    }
    return remaining() >= count;
  }

  private void refill(InputStream from, int count) {
    limit -= position;
    System.arraycopy(in, position, in, 0, limit);
    position = 0;
    int end = (int) Math.min(capacity(), count + Math.max(0, dueValues - 1));
    try {
      limit += from.readNBytes(in, limit, end - limit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private IllegalArgumentException truncated() {
    return path.error("the bytes end too early: they are truncated or damaged");
  }

  private IllegalArgumentException unexpected(String expected, int first) {
    return path.error("expected " + expected + ", found " + MajorType.describe(first));
  }
}
