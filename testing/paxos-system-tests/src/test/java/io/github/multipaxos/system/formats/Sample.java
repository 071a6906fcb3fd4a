package io.github.multipaxos.system.formats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * A file that an earlier release wrote, as a line of {@code SHA256SUMS} lists it. The sample of a
 * format is {@code RELEASE/NAME-NUMBER.zip}, with one entry for each example.
 */
public record Sample(String path, String checksum) {

  static final Path ROOT = Path.of("src/test/resources/formats");
  static final Path LIST = ROOT.resolve("SHA256SUMS");

  static List<Sample> all() throws IOException {
    return Files.readAllLines(LIST).stream()
        .map(line -> line.split(" +", 2))
        .map(words -> new Sample(words[1], words[0]))
        .toList();
  }

  /** Returns the sample with this path in the list. */
  public static Sample at(String path) throws IOException {
    return all().stream()
        .filter(it -> it.path.equals(path))
        .findFirst()
        .orElseThrow(() -> new AssertionError(LIST + " does not list " + path + "; restore it"));
  }

  Path file() {
    return ROOT.resolve(path);
  }

  /** Returns whether this is the sample of a format, and not of whole data directories. */
  boolean isOfAFormat() {
    return path.matches("[^/]+/[^/]+\\.zip");
  }

  /** Returns the name and the number of the format. */
  String format() {
    return file().getFileName().toString().replaceFirst("\\.zip$", "");
  }

  String formatName() {
    return format().replaceFirst("-[0-9.]+$", "");
  }

  Map<String, byte[]> entries() throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory()) {
          entries.put(entry.getName(), zip.readAllBytes());
        }
      }
    }
    return entries;
  }

  /** Writes the entries as files below the directory. */
  public void unpackInto(Path directory) throws IOException {
    for (Map.Entry<String, byte[]> entry : entries().entrySet()) {
      Path file = directory.resolve(entry.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, entry.getValue());
    }
  }

  /** Writes a sample that a developer may add. It is in the build's directory, not in the list. */
  static Path propose(Format format, Map<String, byte[]> entries) throws IOException {
    Path file = Files.createDirectories(Path.of("target/formats")).resolve(format + ".zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        ZipEntry header = new ZipEntry(entry.getKey());
        header.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0)); // equal content, equal checksum
        zip.putNextEntry(header);
        zip.write(entry.getValue());
      }
    }
    return file;
  }

  static String checksumOf(Path file) throws IOException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public String toString() {
    return path;
  }
}
