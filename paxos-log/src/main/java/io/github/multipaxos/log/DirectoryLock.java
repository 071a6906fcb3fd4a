package io.github.multipaxos.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The exclusive use of a directory, held as a lock on one of its files. It keeps out other
 * processes, and other holders in this process, also those of another class loader. A {@link
 * FileLog} locks its directory this way, and a store of the application can lock its own.
 */
public final class DirectoryLock implements Closeable {

  private final Closeable held;

  private DirectoryLock(Closeable held) {
    this.held = held;
  }

  /**
   * Locks the file {@code name} of a directory, and creates the file if it is missing. Does not
   * wait. All who use the directory must pass the same name.
   *
   * @throws IOException if this or another process holds the lock, or the directory does not exist
   */
  public static DirectoryLock acquire(Path directory, String name) throws IOException {
    return new DirectoryLock(io.github.multipaxos.log.file.DirectoryLock.acquire(directory, name));
  }

  /** Releases the lock, and leaves its file. Does nothing the second time. */
  @Override
  public void close() throws IOException {
    held.close();
  }
}
