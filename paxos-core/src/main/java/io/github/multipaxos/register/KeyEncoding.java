package io.github.multipaxos.register;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Encodes keys in UTF-8, and rejects keys with unpaired surrogates, which UTF-8 cannot represent.
 * {@link String#getBytes} would replace such characters by question marks, and two different keys
 * could become equal.
 */
final class KeyEncoding {

  private KeyEncoding() {}

  /**
   * Throws an {@link IllegalArgumentException} if a key is empty, too long or not valid Unicode.
   */
  static void check(String key) {
    if (key.isEmpty()) {
      throw new IllegalArgumentException("key must not be empty");
    }
    int bytes = encode(key).length;
    if (bytes > WriteOnceRegister.KEY_BYTES_LIMIT) {
      throw new IllegalArgumentException(
          "key has "
              + bytes
              + " bytes in UTF-8, the limit is "
              + WriteOnceRegister.KEY_BYTES_LIMIT
              + "; use a shorter key or a hash of it");
    }
  }

  static byte[] encode(String key) {
    try {
      ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(key));
      byte[] array = new byte[bytes.remaining()];
      bytes.get(array);
      return array;
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          "key contains an unpaired surrogate, which cannot be encoded in UTF-8", e);
    }
  }

  static String decode(ByteBuffer bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          "key is not valid UTF-8; these bytes were not written by a register", e);
    }
  }
}
