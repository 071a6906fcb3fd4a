package io.github.multipaxos.text.parse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a small text file in UTF-8, and refuses every other encoding. */
public final class TextFile {

  private static final int MAX_BYTES = 16 << 20;

  private TextFile() {}

  /**
   * Returns the text of a file of at most 16 MiB, with {@code \n} for each line break. It has no
   * byte order mark, even if the file was joined from several.
   *
   * @throws IOException if the file cannot be read or is not UTF-8; the message names the file and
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
    return decode(bytes, file.toString()).replace("\uFEFF", "").replaceAll("\r\n?", "\n");
  }

  /**
   * Returns text in UTF-8, without a byte order mark at its start and otherwise unchanged.
   *
   * @param name what the message calls the text, such as the path of its file
   * @throws IOException if the bytes are not text in UTF-8
   */
  public static String decode(byte[] bytes, String name) throws IOException {
    String refusal = name + " is not text in UTF-8; convert it to that encoding";
    String text;
    try {
      text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IOException(refusal, e);
    }
    if (text.indexOf('\0') >= 0) { // UTF-16 without a mark is often valid UTF-8
      throw new IOException(refusal);
    }
    return withoutMark(text);
  }

  public static String withoutMark(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
