package io.github.multipaxos.codec.cbor;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * Encodes a text that has half of a surrogate pair. WTF-8 is UTF-8 in which such a half takes three
 * bytes, like any other character of its range.
 */
final class Wtf8 {

  /** The CBOR tag 273, which says that the byte string after it is such a text. */
  static final byte[] TAG = {(byte) 0xD9, 0x01, 0x11};

  private Wtf8() {}

  static byte[] encode(String text) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(text.length());
    for (int point : text.codePoints().toArray()) {
      int more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
      out.write(more == 0 ? point : (0xFF80 >> more) | (point >> (6 * more)));
      while (more-- > 0) {
        out.write(0x80 | ((point >> (6 * more)) & 0x3F));
      }
    }
    return out.toByteArray();
  }

  static String decode(byte[] bytes, ValuePath path) {
    StringBuilder text = new StringBuilder(bytes.length);
    for (int at = 0; at < bytes.length; ) {
      int length = Integer.numberOfLeadingZeros(~bytes[at] << 24);
      int point = bytes[at++] & (0x7F >> length);
      for (; length > 1 && at < bytes.length; length--) {
        point = (point << 6) | (bytes[at++] & 0x3F);
      }
      text.appendCodePoint(Character.isValidCodePoint(point) ? point : 0);
    }
    if (!Arrays.equals(encode(text.toString()), bytes)) { // each text has only one encoding
      throw path.error("the text is not valid WTF-8");
    }
    return text.toString();
  }
}
