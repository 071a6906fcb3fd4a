package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.fixture.TwoSegmentLog;
import io.github.multipaxos.log.record.RecordMaxima;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;

/** Changes intact frames, and gives them correct checksums again. */
public final class ForgedFrame {

  // The offsets of some fields in the header, as in docs/internals/storage.md.
  public static final int VERSION_AT = 12;
  public static final int RECORD_VERSION_AT = 14;
  public static final int GROUP_AT = 16;
  public static final int SEQUENCE_AT = 28;
  public static final int WATERMARK_AT = 44; // its offset in the segment

  /** The offset of the type of the first record, after the maxima and a length. */
  public static final int RECORD_TYPE_AT = FrameHeader.BYTES + RecordMaxima.BYTES + 4;

  private static final int PAYLOAD_CHECKSUM_AT = 52;
  private static final int HEADER_CHECKSUM_AT = 60;

  private ForgedFrame() {}

  /**
   * Changes a frame of the first segment of a {@link TwoSegmentLog}.
   *
   * @param segment the bytes of the segment
   * @param offset the offset at which the frame begins
   * @param change receives the header and the payload
   */
  public static void change(byte[] segment, int offset, Consumer<ByteBuffer> change) {
    SectorStamps stamps = new SectorStamps(TwoSegmentLog.OWNER, 1);
    ByteBuffer bytes = ByteBuffer.wrap(segment);
    FrameHeader header =
        Objects.requireNonNull(FrameHeader.read(bytes, offset, stamps, offset), "no frame there");
    ByteBuffer frame = bytes.slice(offset, header.frameBytes());

    change.accept(frame);

    ByteBuffer payload = frame.slice(FrameHeader.BYTES, frame.capacity() - FrameHeader.BYTES);
    frame.putInt(PAYLOAD_CHECKSUM_AT, stamps.checksum(offset, payload));
    frame.putInt(HEADER_CHECKSUM_AT, stamps.checksum(offset, frame.slice(0, HEADER_CHECKSUM_AT)));
  }
}
