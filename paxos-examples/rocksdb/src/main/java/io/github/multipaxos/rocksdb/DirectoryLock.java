package io.github.multipaxos.rocksdb;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The right to erase a store's directory. RocksDB's own lock does not give it, because that is
 * released during a restore.
 */
final class DirectoryLock implements Closeable {
  private static final String NAME = "store.lock";

  /** Closing any channel of a file releases the process's lock, so none is opened twice. */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;

  private DirectoryLock(Path file) throws IOException {
    this.file = file;
    try {
      this.channel = FileChannel.open(file, CREATE, WRITE);
    } catch (IOException e) {
      HELD.remove(file);
      throw e;
    }
  }

  /**
   * Creates and locks a directory.
   *
   * @param content the name of the only entry that the holder creates in it
   * @throws IOException if the directory is in use, or has files that no holder has created
   */
  static DirectoryLock acquire(Path directory, String content) throws IOException {
    Files.createDirectories(directory);
    Path file = directory.toRealPath().resolve(NAME);
    refuseForeignFiles(directory, Files.exists(file) ? List.of(NAME, content) : List.of());
    if (HELD.add(file)) {
      DirectoryLock lock = new DirectoryLock(file);
      boolean isLocked = false;
      try {
        isLocked = lock.channel.tryLock() != null;
      } finally {
        if (!isLocked) {
          lock.close();
        }
      }
      if (isLocked) {
        return lock;
      }
    }
    throw new IOException(
        directory + " is in use by another store; stop that one, or choose another directory");
  }

  private static void refuseForeignFiles(Path directory, List<String> own) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        String name = entry.getFileName().toString();
        if (!own.contains(name) && !name.equals("lost+found")) {
          throw new IOException(
              directory
                  + " contains "
                  + name
                  + ", which is not part of a store; a restore erases the store, so give it a"
                  + " directory of its own");
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    try {
      channel.close();
    } finally {
      HELD.remove(file);
    }
  }
}
