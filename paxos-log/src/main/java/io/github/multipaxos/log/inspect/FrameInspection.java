package io.github.multipaxos.log.inspect;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.log.frame.FrameHeader;
import io.github.multipaxos.log.record.RecordMaxima;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the frames of one segment for a visitor, and reports records that this release cannot
 * read.
 */
final class FrameInspection {

  private final String path;
  private final LogFormats.RecordReader records;
  private final LogVisitor visitor;

  FrameInspection(String path, LogFormats.RecordReader records, LogVisitor visitor) {
    this.records = records;
    this.path = path;
    this.visitor = visitor;
  }

  /** Passes the frame and its records to the visitor. */
  void visit(LogFrame frame, ByteBuffer payload) {
    visitor.frame(frame);
    try {
      visitor.maxima(RecordMaxima.read(payload));
    } catch (MalformedRecordException e) {
      report(frame, frame.offset() + FrameHeader.BYTES, RecordMaxima.BYTES, e.getMessage());
      return;
    }
    for (int i = 0; i < frame.recordCount() && visitor.wantsMore(); i++) {
      int start = payload.position();
      long offset = frame.offset() + FrameHeader.BYTES + start;
      try {
        visitor.record(frame, offset, records.read(payload));
      } catch (MalformedRecordException e) {
        int bytes = payload.position() - start;
        report(frame, offset, bytes, e.getMessage());
        if (bytes <= Integer.BYTES) {
          return; // the length is invalid, so the next record cannot be found
        }
      }
    }
  }

  private void report(LogFrame frame, long offset, int bytes, @Nullable String why) {
    String what = "frame " + frame.sequence() + " is intact but cannot be decoded: " + why;
    visitor.finding(LogFinding.unreadable(path, offset, bytes, what));
  }
}
