package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.frame.LogFrameReader.Integrity;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames of a segment from a disk that may have unreadable sectors. After the first I/O error
 * it reads one sector at a time, so that the sectors next to a bad sector are still read.
 */
public final class FaultTolerantReader {

  private static final int WINDOW_BYTES = 1 << 20;

  private final Segment segment;
  private int windowBytes = WINDOW_BYTES;
  private LogFrameReader reader;
  private String lastError = "";

  /** Creates a reader, which does not close the segment. */
  public FaultTolerantReader(Segment segment) {
    this.segment = segment;
    this.reader = new LogFrameReader(segment, windowBytes);
  }

  /** Discards buffered bytes, so that the next read goes to the file again. */
  public void invalidate() {
    reader = new LogFrameReader(segment, windowBytes);
  }

  /**
   * Reads the frame that begins at {@code offset}. If the disk cannot read it, the returned frame's
   * condition is {@link Integrity#UNREADABLE}, and {@link #lastError} has the reason.
   */
  public ScannedFrame frame(long offset) {
    ScannedFrame frame = read(() -> reader.read(offset));
    return frame != null
        ? frame
        : new ScannedFrame(new SegmentOffset(segment.number(), offset), Integrity.UNREADABLE, null);
  }

  /** Returns the frame header at {@code offset}; null if it is missing, damaged or unreadable. */
  public @Nullable FrameHeader header(long offset) {
    return read(() -> reader.header(offset));
  }

  /**
   * Returns whether the sector at {@code offset} is readable and has not been written since this
   * segment was allocated.
   */
  public boolean isUnwritten(long offset) {
    return Boolean.TRUE.equals(read(() -> reader.isUnwritten(offset)));
  }

  /** Returns the payload of the intact frame that was read last. */
  public ByteBuffer payload(ScannedFrame frame) throws IOException {
    return reader.payload(frame);
  }

  /** Returns the message of the latest I/O error; empty if there was none. */
  public String lastError() {
    return lastError;
  }

  /** An operation that reads from the segment. */
  private interface SegmentRead<T> {
    @Nullable T read() throws IOException;
  }

  private <T> @Nullable T read(SegmentRead<T> operation) {
    try {
      return operation.read();
    } catch (IOException e) {
      lastError = String.valueOf(e.getMessage());
    }
    if (windowBytes == LogFormat.SECTOR_BYTES) {
      return null;
    }
    windowBytes = LogFormat.SECTOR_BYTES;
    invalidate();
    return read(operation);
  }
}
