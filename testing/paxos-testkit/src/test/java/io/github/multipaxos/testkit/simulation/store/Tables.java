package io.github.multipaxos.testkit.simulation.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The format of the files of a {@link TableStore}: text that ends with its checksum. */
final class Tables {
  private static final int CHECKSUM_CHARS = 8;

  private Tables() {}

  static byte[] encode(List<String> lines) {
    String text = String.join("\n", lines);
    return (text + checksumOf(text)).getBytes(ISO_8859_1);
  }

  /** Returns the lines of a file; empty if it is damaged. */
  static Optional<List<String>> decode(byte[] content) {
    String all = new String(content, ISO_8859_1);
    String text = all.substring(0, Math.max(0, all.length() - CHECKSUM_CHARS));
    return all.equals(text + checksumOf(text))
        ? Optional.of(List.of(text.split("\n", -1)))
        : Optional.empty();
  }

  private static String checksumOf(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(ISO_8859_1));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
