package io.github.multipaxos.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * A file in a snapshot.
 *
 * @param name its relative path, with slashes as separators
 * @param bytes its length
 * @param checksum its CRC-32C, from which that of the snapshot follows
 * @param hash its SHA-256 in hexadecimal. Replicas have different files of the same name and
 *     length, so a checksum is too weak to decide that a node has one already
 */
public record FileEntry(String name, long bytes, int checksum, String hash) {

  /** Reads a file. */
  public static FileEntry of(String name, Path file) throws IOException {
    return of(name, file, OutputStream.nullOutputStream());
  }

  /** Reads a file, and writes its content to {@code copy}. */
  public static FileEntry of(String name, Path file, OutputStream copy) throws IOException {
    Hasher hasher = new Hasher();
    byte[] window = new byte[1 << 16];
    try (InputStream in = Files.newInputStream(file)) {
      for (int count = in.read(window); count >= 0; count = in.read(window)) {
        hasher.add(ByteBuffer.wrap(window, 0, count));
        copy.write(window, 0, count);
      }
    }
    return hasher.finish(name);
  }

  /** Computes the entry of a file from its content. */
  public static final class Hasher {
    private final CRC32C crc = new CRC32C();
    private final MessageDigest sha = sha256();
    private long bytes;

    private static MessageDigest sha256() {
      try {
        return MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("every JDK has SHA-256", e);
      }
    }

    /** Adds the remaining bytes, and leaves the buffer as it is. */
    public void add(ByteBuffer content) {
      bytes += content.remaining();
      crc.update(content.duplicate());
      sha.update(content.duplicate());
    }

    public long bytes() {
      return bytes;
    }

    public FileEntry finish(String name) {
      return new FileEntry(
          name, bytes, (int) crc.getValue(), HexFormat.of().formatHex(sha.digest()));
    }
  }
}
