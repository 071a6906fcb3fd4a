package io.github.multipaxos.log.inspect;

import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.record.LogRecord;

/**
 * Receives the content of a log from a {@link LogInspection}, in log order. Problems (findings) are
 * reported between the records, at the point where they occur.
 */
public interface LogVisitor {

  /**
   * Called once, before any segment, with the node to which the log belongs. Not called if no
   * intact file identifies the node.
   *
   * @param identity the identity. If the identity file is lost, the values come from a segment
   *     header, and the boot count is 0
   */
  default void identity(Identity identity) {}

  /**
   * Called once with the configuration number (epoch) and the voters in the identity file. Not
   * called if the file is missing, or if neither of the two copies of its content can be read.
   */
  default void epoch(Epoch epoch) {}

  /**
   * Called once with the content of the peers file. Not called if the file is missing, or if
   * neither of the two copies of its content can be read.
   */
  default void peers(PeersCopy recorded) {}

  /**
   * Called at the beginning of each segment.
   *
   * @param file the path of the segment
   * @param bytes the length of the file
   */
  default void segment(String file, long bytes) {}

  /** Called at the beginning of each intact frame. */
  default void frame(LogFrame frame) {}

  /**
   * Called before the records of each intact frame, with the highest ballot and slots of all
   * earlier records, including lost ones.
   */
  default void maxima(LogRecord.Reached before) {}

  /**
   * Called for each record.
   *
   * @param frame the frame that contains the record
   * @param offset the offset in the file at which the record begins
   */
  default void record(LogFrame frame, long offset, LogRecord record) {}

  /** Called for each snapshot, including one that is still being fetched. */
  default void snapshot(SnapshotFileInfo found) {}

  /** Called for each problem: damage, an unsupported format, or an incomplete last write. */
  default void finding(LogFinding finding) {}

  /** Returns whether the inspection should continue. */
  default boolean wantsMore() {
    return true;
  }
}
