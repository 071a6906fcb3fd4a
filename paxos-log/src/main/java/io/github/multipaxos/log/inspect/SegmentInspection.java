package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.frame.FaultTolerantReader;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.frame.LogFrameReader.Integrity;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.recovery.TornTailDetector;
import io.github.multipaxos.log.recovery.TornTailDetector.Diagnosis;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentHeader;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Inspects one segment for {@link LogInspection}: passes its intact frames to the visitor, reports
 * damage, and continues at the next intact frame. Like recovery, it distinguishes damage from a
 * torn write with a {@link TornTailDetector}.
 */
final class SegmentInspection {

  /** The sentinel for an unknown sequence number. */
  static final long UNKNOWN = -1;

  private static final int MAX_REREADS = 5; // of a frame that a running node may be writing
  private static final long REREAD_PAUSE_NANOS = 20_000_000;

  private final Context context;
  private final Segment segment;
  private final SegmentHeader header;
  private final FaultTolerantReader reader;
  private final TornTailDetector detector;
  private final LogVisitor visitor;
  private final FrameInspection frames;
  private final long limit;
  private long at;
  private long nextSequence;

  /**
   * Creates an inspection that begins at the first frame.
   *
   * @param segment the segment; the length in its header is capped at the size of the file, which
   *     may have been truncated
   */
  SegmentInspection(Segment segment, Context context, LogVisitor visitor) {
    this.segment = segment;
    this.context = context;
    this.header = segment.header();
    this.reader = new FaultTolerantReader(segment);
    this.detector = new TornTailDetector(segment, reader, context.next());
    this.visitor = visitor;
    this.frames = new FrameInspection(segment.path(), context.formats().records(), visitor);
    this.limit = detector.limit();
    this.at = header.firstFrame().offset();
    this.nextSequence = header.firstSequence();
  }

  /**
   * The information that the inspection needs in addition to the segment itself.
   *
   * @param next the header of the next segment, which states where this one ends; null if there is
   *     none or it is damaged
   * @param hasOwnHeader whether the segment's own header is intact. Without an intact header the
   *     block size is unknown, so the inspection looks for a frame in every sector that has been
   *     written
   * @param inUse whether a node may be writing to the log
   * @param formats the formats of the log
   */
  record Context(
      @Nullable SegmentHeader next, boolean hasOwnHeader, boolean inUse, LogFormats formats) {}

  /** Inspects all frames. */
  void walk() throws IOException {
    boolean hasMore = true;
    while (hasMore && at < limit && visitor.wantsMore()) {
      hasMore = step();
    }
  }

  /** Returns the sequence number that the next frame should have, or {@link #UNKNOWN}. */
  long nextSequence() {
    return nextSequence;
  }

  /** Inspects the frame at the current offset. Returns false if the log ends there. */
  private boolean step() throws IOException {
    ScannedFrame frame = reader.frame(at);
    FrameHeader found = frame.header();
    LogFormats formats = context.formats();
    String unsupported =
        found == null
            ? null
            : found.unsupportedReason(formats.oldestRecords(), formats.newestRecords());
    if (found != null && unsupported != null) {
      skipUnsupported(found, unsupported);
    } else if (found != null && frame.condition() == Integrity.INTACT) {
      visit(frame, found);
    } else if (!context.hasOwnHeader() && frame.condition() == Integrity.UNWRITTEN) {
      at += LogFormat.SECTOR_BYTES;
    } else {
      return reportDamage(frame);
    }
    return true;
  }

  private void skipUnsupported(FrameHeader found, String reason) {
    long bytes = found.paddedBytes(header.blockBytes());
    visitor.finding(LogFinding.unreadable(segment.path(), at, bytes, reason));
    at += bytes;
    nextSequence = found.sequence() + 1;
  }

  private void visit(ScannedFrame frame, FrameHeader found) throws IOException {
    int bytes = found.paddedBytes(header.blockBytes());
    String name = "frame " + found.sequence();
    if (nextSequence != UNKNOWN && found.sequence() != nextSequence) {
      damaged(at, bytes, name + " was found where frame " + nextSequence + " is expected");
    }
    if (found.watermark().compareTo(frame.at()) > 0) {
      damaged(at, bytes, name + " has a durable watermark beyond its own offset");
    }
    frames.visit(
        new LogFrame(segment.path(), at, bytes, found.sequence(), found.recordCount()),
        reader.payload(frame));
    at += bytes;
    nextSequence = found.sequence() + 1;
  }

  /**
   * Handles a position without an intact frame, and reports any damage or torn write. Returns false
   * if the log ends at that position.
   */
  private boolean reportDamage(ScannedFrame frame) {
    Diagnosis verdict = detector.classify(frame);
    if (verdict == Diagnosis.END_OF_LOG) {
      return false;
    }
    if (context.inUse() && becomesIntact(detector.wasDurable(frame.at()) ? 1 : MAX_REREADS)) {
      detector.invalidate();
      return true;
    }
    if (verdict == Diagnosis.TORN_WRITE) {
      long writtenEnd = detector.writtenEnd(frame.at());
      visitor.finding(LogFinding.tornTail(segment.path(), at, writtenEnd - at));
      return false;
    }
    LogFinding damage = skipDamaged(frame);
    visitor.finding(verdict == Diagnosis.DAMAGED_FENCE ? damage.ofEmptyFrame() : damage);
    return true;
  }

  /**
   * Rereads the frame and returns whether it is now intact. A frame can look damaged while it is
   * being written.
   */
  private boolean becomesIntact(int attempts) {
    for (int attempt = 0; attempt < attempts; attempt++) {
      if (attempt > 0) {
        LockSupport.parkNanos(REREAD_PAUSE_NANOS);
      }
      reader.invalidate();
      if (reader.frame(at).condition() == Integrity.INTACT) {
        return true;
      }
    }
    return false;
  }

  /** Skips a damaged frame, and returns a {@link LogFinding} that describes it. */
  private LogFinding skipDamaged(ScannedFrame frame) {
    FrameHeader found = frame.header();
    String problem = describe(frame);
    long from = at;
    at = detector.resumeAfter(frame);
    String lost = found == null ? lostFrames() : "";
    if (found != null) {
      nextSequence = found.sequence() + 1;
    }
    long end = Math.min(at, detector.writtenEnd(frame.at()));
    return LogFinding.damaged(
        segment.path(),
        from,
        Math.max(end - from, LogFormat.SECTOR_BYTES),
        problem + lost + ", although " + detector.evidence(frame));
  }

  private String describe(ScannedFrame frame) {
    if (frame.condition() == Integrity.UNREADABLE) {
      return "it cannot be read (" + reader.lastError() + ")";
    }
    FrameHeader found = frame.header();
    if (found != null) {
      return "frame "
          + found.sequence()
          + " with "
          + found.recordCount()
          + (found.recordCount() == 1 ? " record" : " records")
          + (frame.condition() == Integrity.INCOMPLETE
              ? " has sectors that were never written"
              : " has a wrong checksum");
    }
    return frame.condition() == Integrity.UNWRITTEN
        ? "nothing was written there"
        : "no intact frame is there";
  }

  /**
   * Describes the frames that are missing between the last frame read and the current offset. Also
   * advances the expected sequence number past them.
   */
  private String lostFrames() {
    SegmentHeader next = context.next();
    FrameHeader following = at < limit ? reader.header(at) : null;
    long resumes =
        following != null ? following.sequence() : next != null ? next.firstSequence() : UNKNOWN;
    long first = nextSequence;
    if (first != UNKNOWN && resumes != UNKNOWN && resumes < first) {
      return ""; // the next frame will be reported as out of sequence
    }
    nextSequence = resumes;
    return first == UNKNOWN || resumes == UNKNOWN || resumes == first
        ? ""
        : " (it was " + frames(first, resumes - 1) + ")";
  }

  private static String frames(long first, long through) {
    return first == through ? "frame " + first : "frames " + first + " to " + through;
  }

  /** Checks that the frames end at the offset recorded in the next segment's header. */
  void checkEnd() {
    SegmentHeader next = context.next();
    if (next == null) {
      return;
    }
    long sequence = nextSequence == UNKNOWN ? next.firstSequence() : nextSequence;
    if (detector.checkEnd(at, sequence) == TornTailDetector.EndCheck.AS_STATED) {
      return;
    }
    String problem =
        sequence < next.firstSequence()
            ? frames(sequence, next.firstSequence() - 1) + " missing at the end of the segment"
            : "the frames end there";
    damaged(at, 0, problem + ", although " + next.previousEndStatement());
  }

  private void damaged(long offset, long bytes, String problem) {
    visitor.finding(LogFinding.damaged(segment.path(), offset, bytes, problem));
  }
}
