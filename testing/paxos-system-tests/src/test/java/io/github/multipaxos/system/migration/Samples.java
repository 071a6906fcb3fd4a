package io.github.multipaxos.system.migration;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The data directories that commit 21edcbc wrote; the README beside them lists their content. */
public final class Samples {

  private static final Path ARCHIVES = Path.of("src/test/resources/formats/21edcbc");

  private Samples() {}

  /** Unpacks the directories of a cluster, and returns the directory that contains them. */
  public static Path unpack(String cluster, Path into) throws IOException {
    Path root = into.resolve(cluster);
    try (InputStream file = Files.newInputStream(ARCHIVES.resolve(cluster + ".zip"));
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = root.resolve(entry.getName());
        Files.createDirectories(path.getParent());
        Files.copy(zip, path);
      }
    }
    return root;
  }

  /** Returns the modification time and a hash of every file below a directory. */
  static SortedMap<Path, String> fingerprint(Path root) throws IOException {
    SortedMap<Path, String> found = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        int hash = Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
        found.put(path, Files.getLastModifiedTime(path) + " " + hash);
      }
    }
    return found;
  }

  /** Returns the segments of a data directory, oldest first. */
  static List<Path> segments(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(it -> it.toString().endsWith(".log")).sorted().toList();
    }
  }
}
