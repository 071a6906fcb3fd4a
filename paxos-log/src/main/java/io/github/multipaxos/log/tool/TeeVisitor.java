package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.record.LogRecord;

/**
 * Passes every call to two visitors.
 *
 * @param first the visitor that is called first
 * @param second the visitor that is called second
 */
public record TeeVisitor(LogVisitor first, LogVisitor second) implements LogVisitor {

  @Override
  public void identity(Identity identity) {
    first.identity(identity);
    second.identity(identity);
  }

  @Override
  public void epoch(Epoch epoch) {
    first.epoch(epoch);
    second.epoch(epoch);
  }

  @Override
  public void peers(PeersCopy recorded) {
    first.peers(recorded);
    second.peers(recorded);
  }

  @Override
  public void segment(String file, long bytes) {
    first.segment(file, bytes);
    second.segment(file, bytes);
  }

  @Override
  public void frame(LogFrame frame) {
    first.frame(frame);
    second.frame(frame);
  }

  @Override
  public void maxima(LogRecord.Reached before) {
    first.maxima(before);
    second.maxima(before);
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    first.record(frame, offset, record);
    second.record(frame, offset, record);
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    first.snapshot(found);
    second.snapshot(found);
  }

  @Override
  public void finding(LogFinding finding) {
    first.finding(finding);
    second.finding(finding);
  }

  @Override
  public boolean wantsMore() {
    return first.wantsMore() && second.wantsMore();
  }
}
