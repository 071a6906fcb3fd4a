package io.github.multipaxos.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A flat directory of files. Names are plain file names, never paths. */
public interface StorageDirectory {

  /**
   * Returns the path of a file, for use in log lines and error messages. The file need not exist.
   */
  String pathOf(String name);

  /** Creates the directory and its parents durably, if they do not exist. */
  void create() throws IOException;

  /** Returns the names of all files, in ascending order. */
  List<String> list() throws IOException;

  /**
   * Creates an empty file and opens it. Its directory entry is durable only after {@link #force}.
   */
  StorageFile createFile(String name) throws IOException;

  /** Opens an existing file for reading and writing. */
  StorageFile openFile(String name) throws IOException;

  /** Opens an existing file, which may be read-only. */
  default StorageFile openToRead(String name) throws IOException {
    return openFile(name);
  }

  /** Returns the directory's path if it is on a disk, where files can be linked into it. */
  default Optional<Path> path() {
    return Optional.empty();
  }

  /** Returns how many more bytes fit on the disk; {@link Long#MAX_VALUE} if that is unknown. */
  default long usableBytes() {
    return Long.MAX_VALUE;
  }

  /**
   * Returns a test of whether an open file has lost its name since this call: another program has
   * deleted, moved or replaced the file or the directory.
   */
  default BooleanSupplier watch(String name) throws IOException {
    return () -> false;
  }

  /** Renames a file atomically, and replaces any file that has the new name. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file. */
  void delete(String name) throws IOException;

  /** Syncs the directory: all previous creations, renames and deletions survive a power cut. */
  void force() throws IOException;

  /**
   * Locks the directory until the returned handle is closed or the process ends.
   *
   * @param name the name of the lock file, whose content does not matter
   * @throws IOException if the directory is in use, by this process or another one
   */
  Closeable lock(String name) throws IOException;
}
