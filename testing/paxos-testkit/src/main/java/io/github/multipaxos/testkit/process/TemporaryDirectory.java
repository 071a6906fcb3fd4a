package io.github.multipaxos.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A temporary directory. {@link #close} deletes it and its contents. */
public final class TemporaryDirectory implements AutoCloseable {

  /** A file system in memory. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private static final int MAX_ATTEMPTS = 10;

  private final Path path;

  private TemporaryDirectory(Path path) {
    this.path = path;
  }

  /** Creates a temporary directory inside {@code parent}. */
  public static TemporaryDirectory in(Path parent) throws IOException {
    Files.createDirectories(parent);
    return new TemporaryDirectory(Files.createTempDirectory(parent, "paxos-"));
  }

  /** Creates a directory in memory, or inside {@code parent} if there is no such file system. */
  public static TemporaryDirectory inMemory(Path parent) throws IOException {
    return in(Files.isWritable(MEMORY) ? MEMORY : parent);
  }

  /** Returns the path of the directory. */
  public Path path() {
    return path;
  }

  /**
   * Deletes a directory and its contents if it exists. Starts again if other threads or processes
   * create or delete files in it at the same time.
   */
  public static void remove(Path directory) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        removeOnce(directory);
        return;
      } catch (DirectoryNotEmptyException | UncheckedIOException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static void removeOnce(Path directory) throws IOException {
    List<Path> all;
    try (Stream<Path> walk = Files.walk(directory)) {
      all = walk.sorted(Comparator.reverseOrder()).toList();
    } catch (NoSuchFileException e) {
      return;
    }
    for (Path each : all) {
      Files.deleteIfExists(each);
    }
  }

  @Override
  public void close() throws IOException {
    remove(path);
  }
}
