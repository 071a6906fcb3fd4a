package io.github.multipaxos.codec;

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

  private static final char REPLACEMENT = '\uFFFD';
  private static final byte[] NULL = {(byte) MajorType.NULL};
  private static final int STREAM_BYTES = 8 << 10;

  /** The length of the largest array that every JVM can create. */
  private static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

  private final ByteBuffer in;
  private final @Nullable InputStream source;
  private final ValuePath path;

  /** How many announced values have not begun. Each has a byte, which may be read ahead. */
  private long dueValues = 1;

  /** Reads the remaining bytes of the buffer, in big-endian order, and moves its position. */
  CborReader(ByteBuffer in, ValuePath path) {
    this.in = in;
    this.source = null;
    this.path = path;
  }

  /**
   * Reads one value of a stream, and no byte after it. Failures become an {@link
   * UncheckedIOException}.
   */
  CborReader(InputStream source, ValuePath path) {
    this.in = ByteBuffer.allocate(STREAM_BYTES).limit(0);
    this.source = source;
    this.path = path;
  }

  ValuePath path() {
    return path;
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
    need(Double.BYTES);
    return in.getDouble();
  }

  boolean readBoolean() {
    int first = readByte();
    if (first != MajorType.FALSE && first != MajorType.TRUE) {
      throw unexpected("a boolean", first);
    }
    return first == MajorType.TRUE;
  }

  String readText() {
    byte[] utf8 = readContent(MajorType.TEXT, "a text");
    String text = new String(utf8, StandardCharsets.UTF_8);
    // Invalid bytes become replacement characters, which may also be part of the text.
    if (text.indexOf(REPLACEMENT) >= 0
        && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), utf8)) {
      throw path.error("the text is not valid UTF-8");
    }
    return text;
  }

  byte[] readBytes() {
    return readContent(MajorType.BYTES, "a byte string");
  }

  private byte[] readContent(int major, String expected) {
    int length = readLength(major, expected);
    byte[] content = new byte[Math.min(length, in.capacity())];
    int filled = 0;
    while (filled < length) {
      need(Math.min(length - filled, in.capacity()));
      if (filled == content.length) {
        content = Arrays.copyOf(content, (int) Math.min(length, 2L * filled));
      }
      int count = Math.min(in.remaining(), content.length - filled);
      in.get(content, filled, count);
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

  /** Skips the next value if it consists of the given bytes. Returns whether it does. */
  boolean skipIf(byte[] encoded) {
    for (int i = 0; i < encoded.length; i++) {
      if (!has(i + 1) || in.get(in.position() + i) != encoded[i]) {
        return false;
      }
    }
    in.position(in.position() + encoded.length);
    dueValues--;
    return true;
  }

  /** Skips the next value if it is null. Returns whether it is. */
  boolean skipNull() {
    return skipIf(NULL);
  }

  /** Skips the next value, of any type. */
  void skip() {
    int first = has(1) ? in.get(in.position()) & 0xFF : 0;
    switch (first >> MajorType.SHIFT) {
      case MajorType.UNSIGNED, MajorType.NEGATIVE -> readInteger();
      case MajorType.BYTES, MajorType.TEXT -> skipBytes(readLength(first >> MajorType.SHIFT, ""));
      case MajorType.ARRAY -> skipAll(startArray());
      case MajorType.MAP -> skipAll(2L * startMap());
      default -> {
        if (first == MajorType.DOUBLE) {
          readDouble();
        } else if (!skipNull()) {
          readBoolean();
        }
      }
    }
  }

  private void skipBytes(int length) {
    int left = length;
    while (left > 0) {
      need(Math.min(left, in.capacity()));
      int count = Math.min(left, in.remaining());
      in.position(in.position() + count);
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
    if (in.hasRemaining()) {
      throw path.error("unexpected bytes follow the value: " + in.remaining());
    }
  }

  /**
   * Reads the length of a text or byte string, or the number of elements of an array or map. Each
   * byte or element takes at least one byte, so it is at most the number of remaining bytes, if
   * that is known.
   */
  private int readLength(int major, String expected) {
    int first = readByte();
    if (first >> MajorType.SHIFT != major) {
      throw unexpected(expected, first);
    }
    long length = readArgument(first);
    if (length < 0 || length > (source == null ? in.remaining() : MAX_LENGTH)) {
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
    int count = 1 << (argument - MajorType.ONE_BYTE);
    need(count);
    long value = 0;
    for (int i = 0; i < count; i++) {
      value = value << Byte.SIZE | in.get() & 0xFF;
    }
    return value;
  }

  /** Reads the first byte of a value. */
  private int readByte() {
    need(1);
    dueValues--;
    return in.get() & 0xFF;
  }

  private void need(int count) {
    if (!has(count)) {
      throw truncated();
    }
  }

  /** Returns whether the buffer has that many bytes, after it was refilled from the stream. */
  private boolean has(int count) {
    if (in.remaining() < count && source != null) {
      refill(source, count);
    }
    return in.remaining() >= count;
  }

  private void refill(InputStream from, int count) {
    in.compact();
    int end = (int) Math.min(in.capacity(), count + Math.max(0, dueValues - 1));
    try {
      in.position(in.position() + from.readNBytes(in.array(), in.position(), end - in.position()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    in.flip();
  }

  private IllegalArgumentException truncated() {
    return path.error("the bytes end too early: they are truncated or damaged");
  }

  private IllegalArgumentException unexpected(String expected, int first) {
    return path.error("expected " + expected + ", found " + MajorType.describe(first));
  }
}
