package io.github.multipaxos.testkit.spec;

import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Reached;
import io.github.multipaxos.record.LogRecord.Voted;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The slots in which a restarted node has lost its votes (rules D5 and A8).
 *
 * @param slots those slots
 * @param learnt those of them whose decree the log contains as learnt
 * @param markedThrough the chosen prefix that the log still records
 */
record LostSlots(List<String> slots, List<String> learnt, long markedThrough) {

  static final LostSlots NONE = new LostSlots(List.of(), List.of(), 0);

  /**
   * Finds the losses in the records of a log. A loss takes every vote above the chosen prefix that
   * was recorded before it.
   */
  static LostSlots in(List<LogRecord> found) {
    SortedSet<Long> voted = new TreeSet<>();
    SortedSet<Long> learnt = new TreeSet<>();
    long markedThrough = 0;
    long lostThrough = 0;
    for (LogRecord record : found) {
      if (record instanceof Voted vote) {
        voted.add(vote.slot());
      } else if (record instanceof Learnt known) {
        learnt.add(known.slot());
      } else if (record instanceof ChosenThrough mark) {
        markedThrough = Math.max(markedThrough, mark.slot());
      } else if (record instanceof Lost) {
        voted.tailSet(markedThrough + 1).clear();
      } else if (record instanceof Reached reached) {
        lostThrough = Math.max(lostThrough, reached.votedThrough());
      }
    }
    List<String> slots = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    for (long slot = 1; slot <= lostThrough; slot++) {
      if (!voted.contains(slot)) {
        slots.add(Long.toString(slot));
        if (learnt.contains(slot)) {
          kept.add(Long.toString(slot));
        }
      }
    }
    return new LostSlots(slots, kept, markedThrough);
  }

  boolean isNone() {
    return slots.isEmpty();
  }
}
