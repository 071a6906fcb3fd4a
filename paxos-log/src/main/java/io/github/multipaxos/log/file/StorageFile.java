package io.github.multipaxos.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. Several threads may read at the same time, also while one thread writes to another
 * part of the file. Only one thread at a time may write.
 */
public interface StorageFile extends Closeable {

  /** Returns the length of the file in bytes. */
  long size() throws IOException;

  /**
   * Reads the file, starting at {@code offset}, until {@code target} is full or the file ends.
   * Returns the number of bytes read, 0 at the end of the file.
   */
  int read(ByteBuffer target, long offset) throws IOException;

  /** Writes all remaining bytes of {@code source} at file position {@code offset}. */
  void write(ByteBuffer source, long offset) throws IOException;

  /**
   * Writes all remaining bytes of {@code source} at file position {@code offset}, and makes them
   * durable. This call does not guarantee that earlier writes become durable. After a failure any
   * part of the bytes may have been written.
   */
  default void writeDurably(ByteBuffer source, long offset) throws IOException {
    write(source, offset);
    force(false);
  }

  /**
   * Extends the file to {@code bytes} by writing zeros, so that the file is not sparse. The zeros
   * are durable after the next {@link #force}. An implementation may flush them earlier, to keep
   * that sync short.
   */
  void allocate(long bytes) throws IOException;

  /** Shortens the file to {@code bytes}. The length is durable after the next {@link #force}. */
  void truncate(long bytes) throws IOException;

  /**
   * Syncs the file: everything written so far survives a power cut.
   *
   * @param metadata whether metadata like timestamps must survive too; the file length is synced in
   *     either case
   */
  void force(boolean metadata) throws IOException;
}
