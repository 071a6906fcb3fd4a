package io.github.multipaxos.log.segment;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header of a segment file. The file gets its final name only after its header and all its
 * space are durable, so a file with a segment name always has a header and its full length.
 *
 * @param owner the node and data directory to which the log belongs
 * @param segment the segment number, starting at 1
 * @param segmentBytes the length of the segment
 * @param blockBytes the size of a block; frames begin at multiples of this size
 * @param previousEnd the offset at which the previous segment ends: everything before it is
 *     durable, and nothing after it in that file belongs to the log
 * @param firstSequence the sequence number of the first frame
 */
public record SegmentHeader(
    LogOwner owner,
    long segment,
    long segmentBytes,
    int blockBytes,
    long previousEnd,
    long firstSequence) {

  public static final int BYTES = 128;

  private static final int MAGIC = 0x4D505853; // "MPXS"
  private static final short VERSION = 2;
  private static final int CHECKSUM_AT = 124;

  ByteBuffer encode() {
    ByteBuffer to = ByteBuffer.allocate(BYTES);
    to.putInt(MAGIC).putShort(VERSION).putShort((short) 0);
    to.putInt(blockBytes).putInt(owner.node().value());
    to.putLong(segment).putLong(segmentBytes).putLong(previousEnd).putLong(firstSequence);
    to.putLong(owner.incarnation());
    LogFormat.putCluster(to, owner.cluster());
    to.putInt(CHECKSUM_AT, checksum(to));
    return to.clear();
  }

  /**
   * Returns the first block of the file: the header, padded with zeros. The padding overwrites any
   * stale data in a reused file.
   */
  ByteBuffer encodeBlock() {
    return ByteBuffer.allocate(Math.toIntExact(firstFrame().offset())).put(encode()).clear();
  }

  private static int checksum(ByteBuffer header) {
    CRC32C crc = new CRC32C();
    crc.update(header.slice(0, CHECKSUM_AT));
    return (int) crc.getValue();
  }

  /**
   * Reads the header of a segment, and checks that it belongs to the expected segment and log, and
   * that the file is not truncated. The file may be longer than the header states; the extra bytes
   * are never read.
   */
  public static SegmentHeader read(StorageFile file, String path, LogOwner owner, long segment)
      throws IOException {
    SegmentHeader header = parse(file, path);
    if (!header.owner.equals(owner) || header.segment != segment) {
      throw new DamagedLogException(
          path,
          0,
          "the file is segment "
              + header.segment
              + " of "
              + header.owner
              + ", and was moved or copied here");
    }
    if (file.size() < header.segmentBytes) {
      throw new DamagedLogException(
          path,
          file.size(),
          "the file is " + file.size() + " bytes long, but was " + header.segmentBytes);
    }
    return header;
  }

  /**
   * Reads the header of a segment and checks that it is intact. Does not check which log or segment
   * it belongs to.
   */
  public static SegmentHeader parse(StorageFile file, String path) throws IOException {
    ByteBuffer from = ByteBuffer.allocate(BYTES);
    try {
      file.read(from, 0);
    } catch (IOException e) {
      throw DamagedLogException.unreadable(path, 0, "the segment header", e);
    }
    from.clear();
    if (from.getInt(0) != MAGIC || from.getInt(CHECKSUM_AT) != checksum(from)) {
      throw new DamagedLogException(path, 0, "the segment header is damaged");
    }
    return decode(from, path);
  }

  private static SegmentHeader decode(ByteBuffer from, String path) throws IOException {
    LogFormat.checkVersion(path, from.getShort(4), VERSION);
    from.position(8);
    int blockBytes = from.getInt();
    NodeId node = NodeId.of(from.getInt());
    long segment = from.getLong();
    long segmentBytes = from.getLong();
    long previousEnd = from.getLong();
    long firstSequence = from.getLong();
    long incarnation = from.getLong();
    LogOwner owner = new LogOwner(LogFormat.getCluster(from), node, incarnation);
    return new SegmentHeader(owner, segment, segmentBytes, blockBytes, previousEnd, firstSequence);
  }

  /** Returns a copy of this header with the given segment length. */
  public SegmentHeader withSegmentBytes(long bytes) {
    return new SegmentHeader(owner, segment, bytes, blockBytes, previousEnd, firstSequence);
  }

  /** Describes where the previous segment ends according to this header, for error messages. */
  public String previousEndStatement() {
    return "segment " + segment + " states that the log was durable up to offset " + previousEnd;
  }

  /** Returns the position of the first frame. */
  public SegmentOffset firstFrame() {
    return new SegmentOffset(segment, Math.max(blockBytes, BYTES));
  }
}
