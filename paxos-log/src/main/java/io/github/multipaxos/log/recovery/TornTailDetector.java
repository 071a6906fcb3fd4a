package io.github.multipaxos.log.recovery;

import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.frame.FaultTolerantReader;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.frame.LogFrameReader.Integrity;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.log.segment.SegmentOffset;
import org.jspecify.annotations.Nullable;

/**
 * Decides why there is no intact frame at a position: the log ends there, a crash interrupted a
 * write (a torn write, which is dropped), or durable data is damaged and lost (rule D5). It also
 * decides where the log continues after a damaged frame, and whether frames are missing at the end
 * of a segment. Both recovery and inspection use this class for all of these decisions.
 *
 * <p>The decisions rest on four facts:
 *
 * <ul>
 *   <li>Each segment header records the end offset of the previous segment. Everything in the
 *       previous segment before this end offset was durable.
 *   <li>Each frame header records how far the log was synced when the frame was written (its
 *       watermark), which proves that everything before the watermark was durable.
 *   <li>A batch with an unwritten sector is treated as never synced, unless the next segment's
 *       header or a watermark proves that the batch was durable. An unwritten sector still contains
 *       zeros or data of an earlier segment.
 *   <li>A disk writes a sector completely or not at all. A sector that contains neither its old
 *       content nor the written data is therefore damaged.
 * </ul>
 */
public final class TornTailDetector {

  private final Segment segment;
  private final FaultTolerantReader reader;
  private final @Nullable SegmentHeader next;
  private @Nullable Tail tail;

  /**
   * Creates a detector for one segment.
   *
   * @param reader reads the frames of the segment
   * @param next the header of the next segment, which states where this one ends; null if there is
   *     none or it is damaged
   */
  public TornTailDetector(
      Segment segment, FaultTolerantReader reader, @Nullable SegmentHeader next) {
    this.segment = segment;
    this.reader = reader;
    this.next = next;
  }

  /** The reason why there is no intact frame at a position. */
  public enum Diagnosis {
    /** Nothing was written at or after the position: the log ends cleanly. */
    END_OF_LOG,
    /** A crash interrupted the last write. The write was never acknowledged. */
    TORN_WRITE,
    /**
     * The second frame of a fence (a two-frame durability marker) is damaged, and nothing was
     * written after it. The frame contained no records, so nothing is lost (rule D6).
     */
    DAMAGED_FENCE,
    /** Data that was, or may have been, durable is corrupt or missing. Its records are lost. */
    DAMAGED
  }

  /**
   * The result of comparing the end of the frames with the end offset in the next segment's header.
   */
  public enum EndCheck {
    /**
     * The frames end at the offset recorded in the next segment's header, or there is no such
     * header.
     */
    AS_STATED,
    /** Frames are missing at the end of the segment. */
    FRAMES_MISSING,
    /**
     * The next segment's header disagrees with this segment about its end offset or its last
     * sequence number, so one of the two segments is wrong.
     */
    CONTRADICTED
  }

  /**
   * The result of scanning the rest of a segment, from the first position without an intact frame.
   *
   * @param writtenEnd nothing after this offset has been written since this segment was allocated
   * @param proof the frame header that records the highest synced position (watermark); null if
   *     there is no intact header
   * @param proofOffset the offset of {@code proof} in the segment
   */
  private record Tail(long writtenEnd, @Nullable FrameHeader proof, long proofOffset) {}

  /**
   * Returns the offset at which scanning stops: the segment's length, or the end offset in the next
   * segment's header if that is smaller.
   */
  public long limit() {
    long bytes = segment.header().segmentBytes();
    return next == null ? bytes : Math.min(bytes, next.previousEnd());
  }

  /**
   * Decides whether a position without an intact frame is the end of the log, a torn write, or
   * damage.
   */
  public Diagnosis classify(ScannedFrame bad) {
    boolean isIncomplete =
        bad.condition() == Integrity.UNWRITTEN || bad.condition() == Integrity.INCOMPLETE;
    if (!isIncomplete || wasDurable(bad.at())) {
      return isEndOfFence(bad.at()) ? Diagnosis.DAMAGED_FENCE : Diagnosis.DAMAGED;
    }
    return writtenEnd(bad.at()) > bad.at().offset() ? Diagnosis.TORN_WRITE : Diagnosis.END_OF_LOG;
  }

  /**
   * Returns the offset at which reading continues after a damaged frame: the end of the frame if
   * its header is intact, and otherwise the offset of the next intact header. Only block boundaries
   * are searched, because every frame begins at one. If no frame follows a damaged header, the
   * result is {@link #limit} or greater.
   */
  public long resumeAfter(ScannedFrame bad) {
    int blockBytes = segment.header().blockBytes();
    FrameHeader header = bad.header();
    if (header != null) {
      return bad.at().offset() + header.paddedBytes(blockBytes);
    }
    long at = bad.at().offset() + blockBytes;
    while (at < limit() && reader.header(at) == null) {
      at += blockBytes;
    }
    return at;
  }

  /**
   * Compares the end of the frames with the end offset in the next segment's header.
   *
   * @param end the offset after the last frame
   * @param nextSequence the last frame's sequence number plus one
   */
  public EndCheck checkEnd(long end, long nextSequence) {
    if (next == null) {
      return EndCheck.AS_STATED;
    }
    if (end != next.previousEnd() || nextSequence > next.firstSequence()) {
      return EndCheck.CONTRADICTED;
    }
    return nextSequence < next.firstSequence() ? EndCheck.FRAMES_MISSING : EndCheck.AS_STATED;
  }

  /**
   * Returns whether {@code at} directly follows the first frame of a fence (a two-frame durability
   * marker), and is in the last block that was written. If the result is true, the frame at {@code
   * at} is normally the second frame of that fence. The exception is a fence that a power failure
   * interrupted after its first frame: the reopened log then began a new fence at {@code at}. In
   * both cases the frame at {@code at} contains no records, so damage to it loses no data.
   */
  private boolean isEndOfFence(SegmentOffset at) {
    int blockBytes = segment.header().blockBytes();
    if (next != null || writtenEnd(at) > at.offset() + blockBytes) {
      return false;
    }
    ScannedFrame before = reader.frame(at.offset() - blockBytes);
    FrameHeader header = before.header();
    return header != null
        && before.condition() == Integrity.INTACT
        && header.recordCount() == 0
        && header.watermark().equals(before.at());
  }

  /**
   * Returns whether a later frame or the next segment proves that the data at {@code at} was
   * durable.
   */
  public boolean wasDurable(SegmentOffset at) {
    if (next != null) {
      return true;
    }
    FrameHeader proof = tailFrom(at).proof();
    return proof != null && proof.watermark().compareTo(at) > 0;
  }

  /**
   * Returns the offset at which the segment's written data ends; the offset of {@code at} if
   * nothing was written from there on.
   */
  public long writtenEnd(SegmentOffset at) {
    return next != null ? limit() : Math.max(at.offset(), tailFrom(at).writtenEnd());
  }

  /**
   * Returns the evidence that a frame was corrupted after it was written, rather than torn by a
   * crash, as text for error messages.
   */
  public String evidence(ScannedFrame bad) {
    if (next != null) {
      return next.previousEndStatement();
    }
    Tail behind = tailFrom(bad.at());
    FrameHeader proof = behind.proof();
    return proof != null && wasDurable(bad.at())
        ? "frame "
            + proof.sequence()
            + " at offset "
            + behind.proofOffset()
            + " states that it was durable"
        : "it was written completely";
  }

  /**
   * Discards the cached scan of the segment's tail, so that the tail is scanned again when needed.
   */
  public void invalidate() {
    tail = null;
  }

  /**
   * Scans the segment from {@code at} to its end, and returns a summary: where the written data
   * ends, and which frame header records the highest synced position. The first call scans the
   * segment, and later calls return the cached summary, so callers must pass ascending positions.
   */
  private Tail tailFrom(SegmentOffset at) {
    Tail known = tail;
    if (known == null) {
      known = scan(at.offset());
      tail = known;
    }
    return known;
  }

  private Tail scan(long from) {
    long writtenEnd = from;
    FrameHeader proof = null;
    long proofOffset = 0;
    int blockBytes = segment.header().blockBytes();
    for (long at = from; at < segment.header().segmentBytes(); at += LogFormat.SECTOR_BYTES) {
      if (reader.isUnwritten(at)) {
        continue;
      }
      writtenEnd = at + LogFormat.SECTOR_BYTES;
      FrameHeader header = at % blockBytes == 0 ? reader.header(at) : null;
      if (header != null
          && (proof == null || header.watermark().compareTo(proof.watermark()) > 0)) {
        proof = header;
        proofOffset = at;
      }
    }
    return new Tail(writtenEnd, proof, proofOffset);
  }
}
