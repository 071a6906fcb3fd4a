package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the file of a large removed snapshot, so that the next snapshot overwrites it. Syncs of the
 * log wait while a file system frees blocks, most of all if it discards them, and longer behind
 * writes that need new blocks than behind those that do not. Thread-safe.
 */
final class ReserveFile {

  /** Like a reserve of the log, so that every release deletes it. No segment has this number. */
  static final String NAME = "reserve-0" + LogFormat.UNFINISHED;

  /** How much is freed at a time. A file of at most this length is simply deleted. */
  static final long STEP_BYTES = 4 << 20;

  private final StorageDirectory directory;

  /** The name of the file that each reader has open. */
  private final Map<Object, String> readers = new ConcurrentHashMap<>();

  private boolean exists; // guarded by this

  ReserveFile(StorageDirectory directory) {
    this.directory = directory;
  }

  /** Keeps the content of a file as it is, even if it is retired, until the result is run. */
  Runnable protect(String name) {
    Object reader = new Object();
    readers.put(reader, name);
    return () -> readers.remove(reader);
  }

  /** Removes the name of a snapshot, and keeps or frees its file. */
  synchronized void retire(String name) throws IOException {
    long bytes = readers.values().removeIf(name::equals) ? 0 : unsharedBytes(name);
    if (bytes <= STEP_BYTES) {
      directory.delete(name);
      return;
    }
    free();
    try {
      directory.rename(name, NAME);
    } catch (IOException e) { // on a full disk, a new name may not fit
      directory.delete(name);
      return;
    }
    try {
      directory.force(); // or a power cut could bring the name back, with other content
    } catch (IOException e) {
      directory.delete(NAME);
      throw e;
    }
    exists = true;
    if (directory.usableBytes() < bytes) { // the log may need the room before the next snapshot
      free();
    }
  }

  /** Returns the length of a file; 0 if it is or may have a link, such as an operator's copy. */
  private long unsharedBytes(String name) {
    Path disk = directory.path().orElse(null);
    try (StorageFile file = directory.openFile(name)) {
      boolean isShared =
          disk != null
              && (Files.isSymbolicLink(disk.resolve(name))
                  || FileTrees.isShared(disk.resolve(name)).orElse(true));
      return isShared ? 0 : file.size();
    } catch (IOException e) {
      return 0; // it can still be deleted
    }
  }

  /** Opens a file under a new name. It may have old content, which {@link #shorten} cuts off. */
  synchronized StorageFile create(String name) throws IOException {
    if (!exists || unsharedBytes(NAME) == 0) {
      free();
      return directory.createFile(name);
    }
    StorageFile file = directory.openFile(NAME); // first, so that a failure leaves the reserve
    try {
      directory.rename(NAME, name);
    } catch (IOException e) {
      file.close();
      throw e;
    }
    exists = false;
    return file;
  }

  /** Deletes the reserve in one step. Returns whether that has made room. */
  synchronized boolean drop() {
    if (!exists) {
      return false;
    }
    exists = false;
    try {
      directory.delete(NAME);
      return true;
    } catch (IOException e) {
      return false; // the next start deletes it
    }
  }

  /** Gives the room of the reserve back, if there is one. */
  synchronized void free() throws IOException {
    if (exists) {
      exists = false;
      try {
        delete(NAME);
      } catch (NoSuchFileException e) {
        // An operator has made room.
      }
    }
  }

  /** Deletes a temporary file in steps. */
  void delete(String name) throws IOException {
    if (unsharedBytes(name) > STEP_BYTES) {
      try (StorageFile file = directory.openFile(name)) {
        shorten(file, STEP_BYTES);
      } catch (IOException e) {
        // The rest is freed at once.
      }
    }
    directory.delete(name);
  }

  /** Cuts a file to a length, in steps between which the log has its turn. */
  static void shorten(StorageFile file, long bytes) throws IOException {
    for (long left = file.size(); left > bytes; ) {
      left = Math.max(bytes, left - STEP_BYTES);
      file.truncate(left);
      file.force(false); // a journal would otherwise collect the steps, and discard them together
    }
  }
}
