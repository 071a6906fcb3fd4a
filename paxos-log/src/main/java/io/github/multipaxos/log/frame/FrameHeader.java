package io.github.multipaxos.log.frame;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.segment.SegmentOffset;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The header of a frame. A frame contains records that were synced together. Every sector of a
 * frame, including the first, begins with a {@linkplain SectorStamps#stamp stamp}: eight bytes that
 * identify the segment and offset for which the sector was written.
 *
 * @param version the format version of the frame
 * @param recordVersion the format version of its records
 * @param group reserved for sharing one log among several Paxos groups; always 0
 * @param payloadBytes the length of the payload: the {@link
 *     io.github.multipaxos.log.record.RecordMaxima} and the records
 * @param recordCount the number of records; 0 in a fence (a durability marker)
 * @param sequence the frame's sequence number in the log, starting at 1
 * @param watermark everything before this position was durable when the frame was written
 * @param payloadChecksum the checksum of the rest of the frame, after the header
 */
public record FrameHeader(
    short version,
    short recordVersion,
    int group,
    int payloadBytes,
    int recordCount,
    long sequence,
    SegmentOffset watermark,
    int payloadChecksum) {

  public static final int BYTES = 64;
  public static final short VERSION = 2;

  private static final int MAGIC = 0x4D505846; // "MPXF"
  private static final int MAGIC_AT = SectorStamps.STAMP_BYTES;
  private static final int CHECKSUM_AT = 60;

  /**
   * Writes the header at {@code start} of the buffer. The {@linkplain SectorStamps sector stamp}
   * and the checksum are computed for {@code offset}, the frame's position in the segment.
   */
  void write(ByteBuffer to, int start, SectorStamps stamps, long offset) {
    ByteBuffer header = to.slice(start, BYTES);
    header.putLong(stamps.stamp(offset));
    header.putInt(MAGIC).putShort(version).putShort(recordVersion).putInt(group);
    header.putInt(payloadBytes).putInt(recordCount).putLong(sequence);
    header.putLong(watermark.segment()).putLong(watermark.offset()).putInt(payloadChecksum);
    header.putInt(0); // reserved
    header.putInt(stamps.checksum(offset, header.slice(0, CHECKSUM_AT)));
  }

  /**
   * Reads the header at {@code start} of the buffer. Returns null if the header is missing or
   * damaged, or was written for a position other than {@code offset} of this segment.
   */
  static @Nullable FrameHeader read(ByteBuffer from, int start, SectorStamps stamps, long offset) {
    ByteBuffer header = from.slice(start, BYTES);
    if (header.getInt(MAGIC_AT) != MAGIC
        || header.getInt(CHECKSUM_AT) != stamps.checksum(offset, header.slice(0, CHECKSUM_AT))) {
      return null;
    }
    header.position(MAGIC_AT + Integer.BYTES);
    return new FrameHeader(
        header.getShort(),
        header.getShort(),
        header.getInt(),
        header.getInt(),
        header.getInt(),
        header.getLong(),
        new SegmentOffset(header.getLong(), header.getLong()),
        header.getInt());
  }

  /** Returns why this release cannot read the frame; null if it can. */
  public @Nullable String unsupportedReason() {
    return unsupportedReason(RecordCodec.OLDEST_VERSION, RecordCodec.VERSION);
  }

  /** Returns why a reader of the given record formats cannot read the frame; null if it can. */
  public @Nullable String unsupportedReason(short oldestRecords, short newestRecords) {
    if (version != VERSION) {
      return unsupported("is", version, VERSION, VERSION);
    } else if (recordVersion < oldestRecords || recordVersion > newestRecords) {
      return unsupported("has records", recordVersion, oldestRecords, newestRecords);
    } else if (group != 0) {
      return "frame "
          + sequence
          + " belongs to group "
          + group
          + ", but this release supports only group 0";
    }
    return null;
  }

  private String unsupported(String what, int found, int oldest, int newest) {
    return "frame "
        + sequence
        + " "
        + what
        + " in format "
        + found
        + ", but this release supports "
        + (oldest == newest ? "format " + newest : "formats " + oldest + " to " + newest);
  }

  /** Returns the length of the frame without its padding. */
  int frameBytes() {
    return SectorFixups.frameBytes(payloadBytes);
  }

  /** Returns the length of the frame with its padding. */
  public int paddedBytes(int blockBytes) {
    return LogFormat.roundUp(frameBytes(), blockBytes);
  }

  /** Returns the total length of the sectors that the frame occupies. */
  int sectorBytes() {
    return LogFormat.roundUp(frameBytes(), LogFormat.SECTOR_BYTES);
  }
}
