package io.github.multipaxos.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Measures a node's data directory.
 *
 * @param path the directory
 */
record DataDirectory(Path path) {

  /** Returns the size of all files, in bytes; 0 if they cannot be read. */
  long usedBytes() {
    try (Stream<Path> files = Files.walk(path)) {
      return files.mapToLong(DataDirectory::size).sum();
    } catch (IOException | UncheckedIOException e) {
      return 0;
    }
  }

  private static long size(Path file) {
    try {
      return Files.isRegularFile(file) ? Files.size(file) : 0;
    } catch (IOException e) {
      return 0; // the log has just deleted it
    }
  }

  /** Returns how many bytes the process can still write to the disk; 0 if that is not known. */
  long freeBytes() {
    try {
      return Files.getFileStore(path).getUsableSpace();
    } catch (IOException e) {
      return 0;
    }
  }
}
