package io.github.multipaxos.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A read-only view of a directory on disk. All methods that would change it throw {@link
 * UnsupportedOperationException}, and so does {@link #lock}: an inspection must neither wait for
 * the node that owns the log nor keep it from starting.
 */
public final class ReadOnlyDirectory implements StorageDirectory {

  private final Path directory;

  /** Creates a read-only handle for a directory, which must exist. */
  public ReadOnlyDirectory(Path directory) {
    this.directory = directory.toAbsolutePath().normalize();
  }

  @Override
  public String pathOf(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  /** Opens an existing file for reading. Writing to it throws an exception. */
  @Override
  public StorageFile openFile(String name) throws IOException {
    return DiskFile.openToRead(directory.resolve(name));
  }

  @Override
  public void create() {
    throw readOnly();
  }

  @Override
  public StorageFile createFile(String name) {
    throw readOnly();
  }

  @Override
  public void rename(String from, String to) {
    throw readOnly();
  }

  @Override
  public void delete(String name) {
    throw readOnly();
  }

  @Override
  public void force() {
    throw readOnly();
  }

  @Override
  public Closeable lock(String name) {
    throw readOnly();
  }

  private UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException(directory + " was opened for reading only");
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
