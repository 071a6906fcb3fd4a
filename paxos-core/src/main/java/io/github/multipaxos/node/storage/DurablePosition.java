package io.github.multipaxos.node.storage;

import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Reached;
import java.util.List;

/**
 * Tracks the highest ballot and slot that are durable in this node's log. The transport reports
 * them to the peers, which use them to detect a stale copy of the data directory (rule N8).
 */
public final class DurablePosition {

  private volatile Reached durable = Reached.NOTHING;

  /**
   * Updates the position with the ballot and slot of a record replayed at startup, which is already
   * durable.
   */
  void found(LogRecord record) {
    durable = durable.with(record);
  }

  /**
   * Updates the position with the ballots and slots of records that have become durable. Records
   * must be passed in append order, by one thread at a time.
   */
  public void onDurable(List<LogRecord> records) {
    Reached reached = durable;
    for (LogRecord record : records) {
      reached = reached.with(record);
    }
    durable = reached;
  }

  /** Returns the durable position. Called by any thread. */
  public LogPosition get() {
    Reached reached = durable;
    return new LogPosition(reached.promised(), reached.votedThrough());
  }
}
