package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.log.file.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads a snapshot from its file. */
public final class SnapshotInputStream extends InputStream {

  private static final int WINDOW_BYTES = 1 << 16;

  private final Source source;
  private final Closeable file;
  private final long bytes;
  private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
  private long loaded;

  /** Fills a buffer with the content from an offset on, and returns how many bytes there were. */
  interface Source {
    int read(ByteBuffer target, long offset) throws IOException;
  }

  /**
   * Creates a stream of the snapshot's content, which begins after the file header. Closing the
   * stream closes the file.
   *
   * @param bytes the length of the content
   */
  public SnapshotInputStream(StorageFile file, long bytes) {
    this(file, bytes, () -> {});
  }

  SnapshotInputStream(StorageFile file, long bytes, Runnable onClose) {
    this(
        (target, offset) -> file.read(target, SnapshotHeader.BYTES + offset),
        bytes,
        () -> {
          try (file) {
            onClose.run();
          }
        });
  }

  SnapshotInputStream(Source source, long bytes, Closeable file) {
    this.source = source;
    this.file = file;
    this.bytes = bytes;
  }

  @Override
  public int read() throws IOException {
    return fill() ? window.get() & 0xFF : -1;
  }

  @Override
  public int read(byte[] into, int offset, int count) throws IOException {
    if (count == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int some = Math.min(count, window.remaining());
    window.get(into, offset, some);
    return some;
  }

  @Override
  public long skip(long count) {
    int buffered = (int) Math.min(Math.max(count, 0), window.remaining());
    window.position(window.position() + buffered);
    long unread = Math.min(Math.max(count, 0) - buffered, bytes - loaded);
    loaded += unread;
    return buffered + unread;
  }

  private boolean fill() throws IOException {
    if (!window.hasRemaining() && loaded < bytes) {
      int wanted = (int) Math.min(WINDOW_BYTES, bytes - loaded);
      // The window stays empty if this fails, so that the next read returns no stale bytes.
      int count = source.read(window.duplicate().clear().limit(wanted), loaded);
      if (count < wanted) {
        throw new IOException(
            "the snapshot file is too short: " + (loaded + count) + " of " + bytes + " bytes");
      }
      loaded += count;
      window.clear().limit(count);
    }
    return window.hasRemaining();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
