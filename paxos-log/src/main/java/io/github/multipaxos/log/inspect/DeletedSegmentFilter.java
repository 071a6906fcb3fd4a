package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;

/**
 * Suppresses the problems (findings) reported for a segment that a running node deletes during the
 * inspection.
 *
 * <p>The log renames a segment file before it reuses the file. If no file has the segment's name
 * any more, apparent damage may only mean that the log is overwriting the file with a new segment.
 * The filter then drops the finding and ends the inspection of this segment.
 */
final class DeletedSegmentFilter implements LogVisitor {

  private final LogVisitor visitor;
  private final StorageDirectory directory;
  private final String name;
  private boolean isDeleted;

  DeletedSegmentFilter(LogVisitor visitor, StorageDirectory directory, String name) {
    this.visitor = visitor;
    this.directory = directory;
    this.name = name;
  }

  @Override
  public void finding(LogFinding finding) {
    isDeleted = isDeleted || !isListed();
    if (!isDeleted) {
      visitor.finding(finding);
    }
  }

  private boolean isListed() {
    try {
      return directory.list().contains(name);
    } catch (IOException e) {
      return true; // unknown, so the finding is reported
    }
  }

  @Override
  public boolean wantsMore() {
    return !isDeleted && visitor.wantsMore();
  }

  @Override
  public void identity(Identity identity) {
    visitor.identity(identity);
  }

  @Override
  public void segment(String file, long bytes) {
    visitor.segment(file, bytes);
  }

  @Override
  public void frame(LogFrame frame) {
    visitor.frame(frame);
  }

  @Override
  public void maxima(LogRecord.Reached before) {
    visitor.maxima(before);
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    visitor.record(frame, offset, record);
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    visitor.snapshot(found);
  }
}
