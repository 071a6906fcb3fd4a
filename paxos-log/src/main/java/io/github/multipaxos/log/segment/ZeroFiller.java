package io.github.multipaxos.log.segment;

import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/**
 * Creates zero-filled files for new segments. Writes in small chunks to minimize the effect on the
 * log's sync latency. Pauses between chunks, but only while it is on schedule to finish the file
 * before the current segment is full.
 */
final class ZeroFiller {

  /** The chunk size in bytes. A log write may have to wait for the write of one chunk. */
  static final int STEP_BYTES = 1 << 16;

  /**
   * The pause between two chunks while filling is ahead of schedule. A segment of the default
   * length then takes about ten seconds to fill.
   */
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final StorageDirectory directory;
  private final long segmentBytes;
  private final LogScheduler threads;
  private volatile long usedBytes;
  private volatile boolean isUrgent;
  private volatile boolean isClosed;

  ZeroFiller(StorageDirectory directory, long segmentBytes, LogScheduler threads) {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    this.threads = threads;
  }

  /**
   * Sets the number of bytes of the current segment that are in use, scaled to the usual length.
   * Called by the thread that writes the segment.
   */
  void setUsedBytes(long bytes) {
    usedBytes = bytes;
  }

  /** Sets whether the log is waiting for the file, in which case filling is not throttled. */
  void setUrgent(boolean isUrgent) {
    this.isUrgent = isUrgent;
  }

  /** Cancels the running call of {@link #fill}, and makes later calls fail. */
  void close() {
    isClosed = true;
  }

  /**
   * Creates a zero-filled file and returns it open. Deletes the file on failure.
   *
   * @throws CancellationException if this filler was closed
   */
  StorageFile fill(String name, long bytes) throws IOException {
    StorageFile file = directory.createFile(name);
    try {
      for (long filled = 0; filled < bytes; ) {
        if (isClosed) {
          throw new CancellationException();
        }
        filled = Math.min(bytes, filled + STEP_BYTES);
        file.allocate(filled);
        if (filled < bytes && isAhead(filled)) {
          threads.pause(PAUSE);
        }
      }
      file.force(true);
      return file;
    } catch (IOException | RuntimeException e) {
      try {
        file.close();
        directory.delete(name);
      } catch (IOException suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
  }

  /**
   * Returns whether filling is ahead of schedule. The schedule assumes that filling starts when the
   * current segment is one eighth full, and ends when that segment is seven eighths full.
   */
  private boolean isAhead(long filled) {
    return !isUrgent && filled > (usedBytes - segmentBytes / 8) / 3 * 4;
  }
}
