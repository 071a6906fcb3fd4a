package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentOffset;
import io.github.multipaxos.log.segment.SlotIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads frames of one segment and checks their integrity. Used by one thread at a time. */
public final class LogFrameReader {

  private final Segment segment;
  private final SectorStamps stamps;
  private final int windowBytes;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowStart;
  private ByteBuffer records = ByteBuffer.allocate(0);

  /**
   * Creates a reader.
   *
   * @param windowBytes how many bytes it reads from the file at once, unless a frame is longer
   */
  public LogFrameReader(Segment segment, int windowBytes) {
    this.segment = segment;
    this.stamps = new SectorStamps(segment.header().owner(), segment.number());
    this.windowBytes = (int) Math.min(windowBytes, segment.header().segmentBytes());
  }

  /** The state of the data at a position at which a frame should begin. */
  public enum Integrity {
    /** The frame has correct checksums. */
    INTACT,
    /** The frame's first sector has not been written since this segment was allocated. */
    UNWRITTEN,
    /** The header is intact, but some of the frame's later sectors were never written. */
    INCOMPLETE,
    /** The frame's first sector was written, but contains no intact header. */
    HEADER_DAMAGED,
    /** All sectors were written, but the checksum of the payload is wrong. */
    PAYLOAD_DAMAGED,
    /** The frame could not be read because of an I/O error. */
    UNREADABLE
  }

  /**
   * The result of reading a frame.
   *
   * @param at the position of the frame
   * @param condition the condition of the frame
   * @param header the header of the frame; null if the header itself is not intact
   */
  public record ScannedFrame(SegmentOffset at, Integrity condition, @Nullable FrameHeader header) {}

  /** Reads the frame that begins at {@code offset}, and checks it. */
  public ScannedFrame read(long offset) throws IOException {
    SegmentOffset at = new SegmentOffset(segment.number(), offset);
    FrameHeader header = header(offset);
    if (header == null) {
      Integrity condition = isUnwritten(offset) ? Integrity.UNWRITTEN : Integrity.HEADER_DAMAGED;
      return new ScannedFrame(at, condition, null);
    }
    return new ScannedFrame(at, condition(offset, header), header);
  }

  /** Returns the frame header at {@code offset}; null if it is not intact. */
  @Nullable FrameHeader header(long offset) throws IOException {
    int start = require(offset, LogFormat.SECTOR_BYTES);
    FrameHeader header = FrameHeader.read(window, start, stamps, offset);
    return header != null && fits(offset, header) ? header : null;
  }

  private boolean fits(long offset, FrameHeader header) {
    long room = segment.header().segmentBytes() - offset - FrameHeader.BYTES;
    return header.payloadBytes() >= 0
        && header.payloadBytes() <= room
        && header.sectorBytes() <= room + FrameHeader.BYTES;
  }

  private Integrity condition(long offset, FrameHeader header) throws IOException {
    int bytes = header.sectorBytes();
    int start = require(offset, bytes);
    ByteBuffer stored =
        window.slice(start + FrameHeader.BYTES, header.frameBytes() - FrameHeader.BYTES);
    if (stamps.checksum(offset, stored) == header.payloadChecksum()) {
      return Integrity.INTACT;
    }
    return UnwrittenSectors.isAnyUnwritten(window, start, bytes, stamps, offset)
        ? Integrity.INCOMPLETE
        : Integrity.PAYLOAD_DAMAGED;
  }

  /**
   * Returns the payload of an intact frame. The buffer is valid until the next call to this reader.
   */
  public ByteBuffer payload(ScannedFrame frame) throws IOException {
    FrameHeader header = frame.header();
    if (header == null) {
      throw new IllegalArgumentException("a frame without an intact header has no payload");
    }
    int start = require(frame.at().offset(), header.sectorBytes());
    int room = SectorFixups.restoredBytes(header.payloadBytes());
    if (records.capacity() < room) {
      records = ByteBuffer.allocate(Math.max(room, SlotIndex.EXTENT_BYTES));
    }
    SectorFixups.restore(window, start, header.payloadBytes(), records.clear());
    return records;
  }

  /**
   * Returns whether the sector at {@code offset} has not been written since this segment was
   * allocated.
   */
  boolean isUnwritten(long offset) throws IOException {
    return UnwrittenSectors.isUnwritten(
        window, require(offset, LogFormat.SECTOR_BYTES), stamps, offset);
  }

  /**
   * Loads bytes of the file into the read buffer if necessary, and returns their position in that
   * buffer.
   */
  private int require(long offset, int bytes) throws IOException {
    long into = offset - windowStart;
    if (into < 0 || into + bytes > window.limit()) {
      load(offset, bytes);
      into = 0;
    }
    return (int) into;
  }

  private void load(long offset, int bytes) throws IOException {
    int wanted = Math.max(bytes, windowBytes);
    if (window.capacity() < wanted) {
      window = ByteBuffer.allocate(wanted);
    }
    window.clear().limit(wanted);
    try {
      segment.file().read(window, offset);
    } catch (IOException e) {
      window.position(0).limit(0);
      throw new IOException(
          "cannot read " + segment.path() + " at offset " + offset + ": " + e.getMessage(), e);
    }
    window.flip();
    windowStart = offset;
    if (window.limit() < bytes) {
      throw new DamagedLogException(
          segment.path(), offset + window.limit(), "the file ends there, but was longer before");
    }
  }
}
