package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replays an inspected log as a starting node does, including the places where records are lost
 * (rules D5 and D6). Unlike a node, it also accepts a log whose end is lost.
 */
final class SurvivingLog implements LogVisitor {

  private final RecoveredState state = new RecoveredState();
  private final SortedMap<Long, Vote> beforeLosses = new TreeMap<>();
  private LogRecord.Reached reached = LogRecord.Reached.NOTHING;
  private boolean isAfterLoss;
  private boolean isIdentityLost;

  @Override
  public void identity(Identity found) {
    // Only the identity file tells whether segments are missing at either end of the log.
    isIdentityLost = found.boot() == 0;
    isAfterLoss = isIdentityLost;
  }

  @Override
  public void finding(LogFinding finding) {
    isAfterLoss |= finding.mayLoseRecords();
  }

  @Override
  public void maxima(LogRecord.Reached before) {
    reached = reached.with(before);
    if (isAfterLoss) {
      isAfterLoss = false;
      beforeLosses.putAll(state.votes());
      state.add(new LogRecord.Lost("before this frame"));
      state.add(before);
    }
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    reached = reached.with(record);
    state.add(record);
  }

  /** Returns the highest ballot and slot that the log has ever had, as far as it tells. */
  LogPosition position() {
    return new LogPosition(reached.promised(), reached.votedThrough());
  }

  RecoveredState state() {
    return state;
  }

  /**
   * Returns the latest intact vote in each slot that was open at a loss or at the end. A node
   * discards its votes at a loss, because they may not be its latest; they were cast all the same.
   */
  SortedMap<Long, Vote> intactVotes() {
    SortedMap<Long, Vote> votes = new TreeMap<>(beforeLosses);
    votes.putAll(state.votes());
    return votes;
  }

  /**
   * Returns whether the node may have promised and voted after the last intact record. A node does
   * not start with such a log.
   */
  boolean isEndLost() {
    return isAfterLoss || isIdentityLost;
  }
}
