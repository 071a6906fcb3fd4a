package io.github.multipaxos.codec.cbor;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the usual keys and values without a writer, a reader or a path. Each method
 * returns null for a value that needs those.
 */
final class ScalarRows {

  private ScalarRows() {}

  /** Encodes a number, a UUID or a short text in ASCII, if it has the declared class. */
  @SuppressWarnings("deprecation") // getBytes is right for ASCII, and needs no second array
  static byte @Nullable [] encode(Class<?> type, Object value) {
    if (value.getClass() != type) {
      return null;
    } else if (value instanceof Long || value instanceof Integer) {
      long number = ((Number) value).longValue();
      return number < 0
          ? withHead(MajorType.NEGATIVE, ~number, 0)
          : withHead(MajorType.UNSIGNED, number, 0);
    } else if (value instanceof String text && CborWriter.isShortAscii(text)) {
      byte[] bytes = withHead(MajorType.TEXT, text.length(), text.length());
      text.getBytes(0, text.length(), bytes, bytes.length - text.length());
      return bytes;
    } else if (value instanceof UUID id) {
      byte[] bytes = withHead(MajorType.BYTES, 2 * Long.BYTES, 2 * Long.BYTES);
      ByteBuffer.wrap(bytes)
          .putLong(1, id.getMostSignificantBits())
          .putLong(1 + Long.BYTES, id.getLeastSignificantBits());
      return bytes;
    }
    return null;
  }

  private static byte[] withHead(int major, long argument, int contentBytes) {
    int log = CborWriter.logOfWidth(argument);
    int count = argument < MajorType.ONE_BYTE ? 0 : 1 << log;
    byte[] bytes = new byte[1 + count + contentBytes];
    bytes[0] =
        (byte)
            (major << MajorType.SHIFT | (count == 0 ? (int) argument : MajorType.ONE_BYTE + log));
    for (int i = 0; i < count; i++) {
      bytes[count - i] = (byte) (argument >>> (Byte.SIZE * i));
    }
    return bytes;
  }

  /** Decodes a number or a text that this process has encoded, and so checks nothing. */
  static @Nullable Object decode(Class<?> type, byte[] bytes) {
    int argument = bytes[0] & MajorType.ARGUMENT;
    if (type == String.class) {
      int start = argument < MajorType.ONE_BYTE ? 1 : 1 + (1 << (argument - MajorType.ONE_BYTE));
      return new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    } else if (type != Long.class && type != Integer.class) {
      return null;
    }
    long number = bytes.length == 1 ? argument : 0;
    for (int i = 1; i < bytes.length; i++) {
      number = number << Byte.SIZE | (bytes[i] & 0xFF);
    }
    number = bytes[0] >> MajorType.SHIFT == MajorType.NEGATIVE ? ~number : number;
    return type == Long.class
        ? (Object) Long.valueOf(number)
        : (Object) Integer.valueOf((int) number);
  }
}
