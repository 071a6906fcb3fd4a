package io.github.multipaxos.codec.cbor;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the part of CBOR (RFC 8949) that the codec uses: integers, 64-bit floats, booleans, null,
 * texts, byte strings, arrays and maps. Lengths are always definite, and integers take the shortest
 * form, so each value has exactly one encoding, apart from {@link OrderMarks}.
 */
final class CborWriter {

  private static final int FIRST_BYTES = 128;
  private static final int SHORT_CHARS = 64;
  private static final int STREAM_BYTES = 8 << 10;

  private final ValuePath path;
  private final @Nullable OutputStream sink;
  private byte[] bytes;
  private int size;

  /** Writes to an array that grows. */
  CborWriter(ValuePath path) {
    this(path, FIRST_BYTES);
  }

  /** Writes to an array that grows, and need not be copied if the value has the expected size. */
  CborWriter(ValuePath path, int expectedBytes) {
    this.path = path;
    this.sink = null;
    this.bytes = new byte[expectedBytes];
  }

  /**
   * Writes to a stream, whose failures become an {@link UncheckedIOException}. {@link #flush} must
   * follow the last value.
   */
  CborWriter(ValuePath path, OutputStream sink) {
    this.path = path;
    this.sink = sink;
    this.bytes = new byte[path.isDigest() ? FIRST_BYTES : STREAM_BYTES]; // entries are small
  }

  /** Passes the buffered bytes to the stream. */
  void flush() {
    send(bytes, size);
    size = 0;
  }

  private void send(byte[] content, int length) {
    try {
      Objects.requireNonNull(sink).write(content, 0, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ValuePath path() {
    return path;
  }

  /** Returns a copy of everything that was written. */
  byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }

  /** Returns what was written. Nothing may be written afterwards. */
  byte[] finish() {
    return size == bytes.length ? bytes : toByteArray();
  }

  /** Returns what was written, and begins anew. */
  byte[] take() {
    byte[] written = toByteArray();
    size = 0;
    return written;
  }

  /** Returns the number of bytes so far. Not for a stream. */
  int size() {
    return size;
  }

  /**
   * Sorts the last pieces that were written by their bytes. Not for a stream.
   *
   * @param starts where each of the {@code count} pieces begins, and then the {@link #size}
   */
  void sortPieces(int[] starts, int count) {
    Comparator<Integer> byBytes = new PieceOrder(starts);
    int sorted = 1;
    while (sorted < count && byBytes.compare(sorted - 1, sorted) < 0) {
      sorted++;
    }
    if (sorted >= count) {
      return;
    }
    Integer[] pieces = new Integer[count];
    for (int i = 0; i < count; i++) {
      pieces[i] = i;
    }
    Arrays.sort(pieces, byBytes);
    byte[] unsorted = Arrays.copyOfRange(bytes, starts[0], size);
    size = starts[0];
    for (int piece : pieces) {
      int length = starts[piece + 1] - starts[piece];
      System.arraycopy(unsorted, starts[piece] - starts[0], bytes, size, length);
      size += length;
    }
  }

  /** No lambda, whose first use would run initializers of the JDK on a stack that may be full. */
  private final class PieceOrder implements Comparator<Integer> {
    private final int[] starts;

    PieceOrder(int[] starts) {
      this.starts = starts;
    }

    @Override
    public int compare(Integer one, Integer other) {
      return Arrays.compareUnsigned(
          bytes, starts[one], starts[one + 1], bytes, starts[other], starts[other + 1]);
    }
  }

  void writeInteger(long value) {
    if (value >= 0) {
      writeHead(MajorType.UNSIGNED, value);
    } else {
      writeHead(MajorType.NEGATIVE, ~value);
    }
  }

  /** Writes a number. All NaNs are equal in Java, so all of them get the same bytes. */
  void writeDouble(double value) {
    reserve(1 + Long.BYTES);
    bytes[size++] = (byte) MajorType.DOUBLE;
    writeBigEndian(Double.doubleToLongBits(value), Long.BYTES);
  }

  void writeBoolean(boolean value) {
    reserve(1);
    bytes[size++] = (byte) (value ? MajorType.TRUE : MajorType.FALSE);
  }

  void writeNull() {
    reserve(1);
    bytes[size++] = (byte) MajorType.NULL;
  }

  void writeText(String text) {
    int length = text.length();
    if (isShortAscii(text)) {
      writeHead(MajorType.TEXT, length);
      reserve(length);
      copyAscii(text);
      return;
    }
    path.requireRoom(length);
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    // getBytes replaces half of a surrogate pair by a question mark, and nothing else.
    if (!new String(utf8, StandardCharsets.UTF_8).equals(text)) {
      writeHalfPairs(text);
      return;
    }
    writeHead(MajorType.TEXT, utf8.length);
    writeEncoded(utf8);
  }

  private void writeHalfPairs(String text) {
    if (!path.isState()) {
      throw path.error("the text contains half of a surrogate pair, which UTF-8 cannot represent");
    }
    writeEncoded(Wtf8.TAG);
    writeBytes(Wtf8.encode(text));
  }

  /** A longer text is faster with the methods of the JDK, which take many characters at once. */
  static boolean isShortAscii(String text) {
    if (text.length() > SHORT_CHARS) {
      return false;
    }
    int all = 0;
    for (int i = 0; i < text.length(); i++) {
      all |= text.charAt(i);
    }
    return all < 0x80;
  }

  @SuppressWarnings("deprecation") // it is right for ASCII, and the only way without an array
  private void copyAscii(String text) {
    text.getBytes(0, text.length(), bytes, size);
    size += text.length();
  }

  void writeBytes(byte[] content) {
    writeHead(MajorType.BYTES, content.length);
    writeEncoded(content);
  }

  /** Starts an array; {@code count} elements and {@link #end} must follow. */
  void startArray(int count) {
    path.enter();
    writeHead(MajorType.ARRAY, count);
  }

  /** Starts a map; a key and a value for each of {@code count} entries, and {@link #end} follow. */
  void startMap(int count) {
    path.enter();
    writeHead(MajorType.MAP, count);
  }

  /** Starts an array or a map likewise, which may get one of the {@link OrderMarks}. */
  void start(int majorType, int count, boolean isMarked) {
    path.enter();
    if (isMarked) {
      reserve(1 + Long.BYTES);
      bytes[size++] = (byte) (majorType << MajorType.SHIFT | MajorType.EIGHT_BYTES);
      writeBigEndian(count, Long.BYTES);
    } else {
      writeHead(majorType, count);
    }
  }

  /**
   * Starts a map of fewer than {@link MajorType#ONE_BYTE} entries, which are counted only later.
   * Returns where it begins. {@link #end} must follow the entries. Not for a stream.
   */
  int startSmallMap() {
    startMap(0);
    return size - 1;
  }

  void countEntry(int startOfMap) {
    bytes[startOfMap]++;
  }

  /** Drops what was written from a position on. Not for a stream. */
  void rewind(int start) {
    size = start;
  }

  /** Ends an array or a map. */
  void end() {
    path.leave();
  }

  void writeName(EncodedName name) {
    if (name.length() <= EncodedName.SHORT_BYTES
        && EncodedName.SHORT_BYTES <= bytes.length - size) {
      name.putShort(bytes, size);
      size += name.length();
    } else {
      writeEncoded(name.bytes());
    }
  }

  /** Writes bytes that are CBOR already. */
  void writeEncoded(byte[] encoded) {
    if (sink != null && encoded.length > bytes.length) {
      flush();
      send(encoded, encoded.length);
      return;
    }
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, size, encoded.length);
    size += encoded.length;
  }

  private void writeHead(int majorType, long argument) {
    int major = majorType << MajorType.SHIFT;
    if (argument < MajorType.ONE_BYTE) {
      reserve(1);
      bytes[size++] = (byte) (major | (int) argument);
      return;
    }
    int log = logOfWidth(argument);
    reserve(1 + (1 << log));
    bytes[size++] = (byte) (major | MajorType.ONE_BYTE + log);
    writeBigEndian(argument, 1 << log);
  }

  /** Returns the binary logarithm of the number of bytes that the argument of a head needs. */
  static int logOfWidth(long argument) {
    return argument <= 0xFF ? 0 : argument <= 0xFFFF ? 1 : argument <= 0xFFFF_FFFFL ? 2 : 3;
  }

  private void writeBigEndian(long value, int count) {
    if (Long.BYTES <= bytes.length - size) {
      EncodedName.WORD.set(bytes, size, value << (Long.SIZE - Byte.SIZE * count));
      size += count;
      return;
    }
    for (int shift = (count - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      bytes[size++] = (byte) (value >>> shift);
    }
  }

  private void reserve(int count) {
    if (count <= bytes.length - size) {
      return;
    }
    if (sink != null) {
      flush();
    } else {
      path.requireRoom((long) size + count);
      int doubled = Math.min(bytes.length * 2, path.budget());
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, count), doubled));
    }
  }
}
