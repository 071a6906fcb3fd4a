package io.github.multipaxos.log.recovery;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.frame.FaultTolerantReader;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.frame.LogFrameReader.Integrity;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.record.RecordMaxima;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.log.segment.SlotRanges;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Reached;
import io.github.multipaxos.record.LogRecord.Voted;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Reads the frames of one segment in order, replays their records, and skips damaged frames. */
final class SegmentScan {

  private static final Logger LOG = AsyncLogger.of(SegmentScan.class);

  private final Segment segment;
  private final FaultTolerantReader reader;
  private final SlotIndex index;
  private final RecordReplay replay;
  private long end;
  private long nextSequence;
  private long durableEnd;
  private boolean isDamaged;
  private boolean isAfterLoss;

  SegmentScan(Segment segment, FaultTolerantReader reader, SlotIndex index, RecordReplay replay) {
    this.segment = segment;
    this.reader = reader;
    this.index = index;
    this.replay = replay;
    this.end = segment.header().firstFrame().offset();
    this.durableEnd = end;
    this.nextSequence = segment.header().firstSequence();
  }

  /**
   * Replays frames from the current position up to {@code offset}. Stops at the first frame that is
   * not intact and returns it. Returns null if all frames were intact.
   */
  @Nullable ScannedFrame replayBefore(long offset) throws IOException {
    while (end < offset) {
      ScannedFrame frame = reader.frame(end);
      FrameHeader header = frame.header();
      if (header != null) {
        checkKnown(header);
      }
      if (header == null || frame.condition() != Integrity.INTACT) {
        return frame;
      }
      replay(frame, header);
    }
    return null;
  }

  private void checkKnown(FrameHeader header) throws IOException {
    String reason = header.unsupportedReason();
    if (reason != null) {
      throw unsupported(reason, null);
    }
    if (header.sequence() < nextSequence) {
      throw outOfSequence(header);
    }
    if (header.sequence() > nextSequence && !isAfterLoss) {
      reportLoss(outOfSequence(header));
    }
  }

  private DamagedLogException outOfSequence(FrameHeader header) {
    return new DamagedLogException(
        segment.path(),
        end,
        "frame " + header.sequence() + " was found where frame " + nextSequence + " is expected");
  }

  private void replay(ScannedFrame frame, FrameHeader header) throws IOException {
    ByteBuffer payload = reader.payload(frame);
    SlotRanges slots = new SlotRanges();
    replay.startFrame(head(payload));
    for (int i = 0; i < header.recordCount(); i++) {
      LogRecord record = read(payload);
      if (record instanceof Voted voted) {
        slots.add(voted.slot());
      } else if (record instanceof Learnt learnt) {
        slots.add(learnt.slot());
      }
      if (record instanceof Installed installed) {
        index.keepInstalled(segment.number(), installed.slot());
      } else if (record instanceof Compacted) {
        index.keepFrom(segment.number());
      }
      replay.accept(record);
    }
    int bytes = header.paddedBytes(segment.header().blockBytes());
    index.add(frame.at(), bytes, slots);
    end += bytes;
    nextSequence = header.sequence() + 1;
    isAfterLoss = false;
    durableEnd = Math.max(durableEnd, header.watermark().offset());
  }

  private Reached head(ByteBuffer payload) throws IOException {
    try {
      return RecordMaxima.read(payload);
    } catch (MalformedRecordException e) {
      throw unsupported("the frame is intact but cannot be decoded: " + e.getMessage(), e);
    }
  }

  private LogRecord read(ByteBuffer payload) throws IOException {
    try {
      return RecordCodec.read(payload);
    } catch (MalformedRecordException e) {
      throw unsupported("the frame is intact but cannot be decoded: " + e.getMessage(), e);
    }
  }

  private IOException unsupported(String reason, @Nullable IOException cause) {
    return new IOException(
        segment.path()
            + " cannot be read at offset "
            + end
            + ": "
            + reason
            + "; use the release that wrote it, or a later one",
        cause);
  }

  /**
   * Marks the segment as damaged and logs a warning. Called when the second frame of a fence (a
   * two-frame durability marker) is damaged. A fence contains no records, so nothing is lost.
   */
  void ignoreDamagedFence(DamagedLogException damage) {
    isDamaged = true;
    LOG.warn(
        "end of the log is damaged, but no records are lost file={} offset={} cause={}",
        damage.file(),
        damage.offset(),
        damage.problem());
  }

  /** Reports the loss of the records at the current position. */
  void reportLoss(DamagedLogException damage) {
    isDamaged = true;
    replay.reportLoss(segment.number(), damage);
  }

  /** Skips a damaged frame, and continues at {@code offset} (rule D5). */
  void skip(ScannedFrame lost, long offset) {
    FrameHeader header = lost.header();
    isAfterLoss = header == null;
    nextSequence = header == null ? nextSequence : header.sequence() + 1;
    end = offset;
  }

  /** Returns the current position: the end of the frames read so far. */
  long end() {
    return end;
  }

  /**
   * Returns the offset up to which the segment is known to be synced, according to the headers of
   * the replayed frames.
   */
  long durableEnd() {
    return durableEnd;
  }

  /** Returns the sequence number of the next frame. */
  long nextSequence() {
    return nextSequence;
  }

  /** Returns whether an unknown number of frames was lost just before the current position. */
  boolean isAfterLoss() {
    return isAfterLoss;
  }

  /** Returns whether the segment is damaged. */
  boolean isDamaged() {
    return isDamaged;
  }
}
