package io.github.multipaxos.testkit.spec;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Voted;
import java.util.Set;
import java.util.TreeSet;

/** The state that a trace keeps of one node. */
final class TracedNode {

  private final Set<String> votes = new TreeSet<>();
  private final Set<String> durableVotes = new TreeSet<>();
  private long markedThrough;
  private boolean isRestarting;
  private LostSlots lost = LostSlots.NONE;

  void onAppended(LogRecord record) {
    if (record instanceof Voted voted) {
      votes.add(key(voted.slot(), voted.vote().ballot()));
    }
  }

  void onDurable(LogRecord record) {
    if (record instanceof Voted voted) {
      durableVotes.add(key(voted.slot(), voted.vote().ballot()));
    } else if (record instanceof ChosenThrough mark) {
      markedThrough = Math.max(markedThrough, mark.slot());
    }
  }

  /** Notes that the node restarts and is still reading its log. */
  void restart(LostSlots found) {
    isRestarting = true;
    lost = found;
  }

  /** Returns the losses that were found at the latest start. */
  LostSlots lost() {
    return lost;
  }

  boolean isRestarting() {
    return isRestarting;
  }

  /** Notes that the log has been read. Votes that were not durable were never cast. */
  void onRestarted() {
    isRestarting = false;
    votes.clear();
    votes.addAll(durableVotes);
  }

  boolean hasVoted(long slot, Ballot ballot) {
    return votes.contains(key(slot, ballot));
  }

  /** Returns the chosen prefix that the log records. */
  long markedThrough() {
    return lost.isNone() ? markedThrough : lost.markedThrough();
  }

  private static String key(long slot, Ballot ballot) {
    return slot + " " + ballot;
  }
}
