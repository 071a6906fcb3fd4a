package io.github.multipaxos.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a small text file, whichever editor or shell has saved it. */
public final class TextFile {

  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  /**
   * Returns the {@linkplain #decode text} of a file of at most 16 MiB.
   *
   * @throws IOException if the file cannot be read or is no text; the message names the file and
   *     the cause, and never shows the content
   */
  public static String read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; name a file");
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new IOException(file + " does not exist", e);
    } catch (AccessDeniedException e) {
      throw new IOException(file + " cannot be read: permission denied", e);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException(file + " is larger than 16 MiB; check that it is the right file");
    }
    String text = decode(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new IOException(file + " is not a text file; save it as plain text in UTF-8");
    }
    return text;
  }

  /**
   * Returns text without byte order marks, and with {@code \n} for each line break. UTF-8 and
   * UTF-16 are recognized; other bytes are read in the default charset or, failing that, in
   * Windows-1252.
   */
  public static String decode(byte[] bytes) {
    return characters(bytes).replace("\uFEFF", "").replace("\r\n", "\n").replace('\r', '\n');
  }

  /**
   * Returns the text in UTF-8 or UTF-16, without a byte order mark at its start and otherwise
   * unchanged; empty if the bytes are neither. For text whose encoding must not be guessed.
   */
  public static Optional<String> decodeUnicode(byte[] bytes) {
    return strictly(bytes, unicodeForm(bytes)).map(TextFile::withoutMark);
  }

  static String withoutMark(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static Charset unicodeForm(byte[] bytes) {
    if (bytes.length >= 2 && bytes.length % 2 == 0) {
      // Without a byte order mark, UTF-16 shows in the zero half of the first character.
      if (bytes[1] == 0 || (bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE)) {
        return StandardCharsets.UTF_16LE;
      }
      if (bytes[0] == 0 || (bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF)) {
        return StandardCharsets.UTF_16BE;
      }
    }
    return StandardCharsets.UTF_8;
  }

  private static String characters(byte[] bytes) {
    return decodeUnicode(bytes)
        .or(() -> strictly(bytes, Charset.defaultCharset()))
        .orElseGet(() -> new String(bytes, Charset.forName("windows-1252")));
  }

  private static Optional<String> strictly(byte[] bytes, Charset charset) {
    try {
      return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
