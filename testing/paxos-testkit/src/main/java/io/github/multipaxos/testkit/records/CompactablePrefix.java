package io.github.multipaxos.testkit.records;

import io.github.multipaxos.record.LogRecord;
import java.util.List;

/** Determines which records an in-memory log may delete when it is compacted (rule L8). */
public final class CompactablePrefix {

  private CompactablePrefix() {}

  /**
   * Returns how many of the oldest records may be deleted. These records concern no slot above
   * {@code throughSlot} and come before the {@link LogRecord.Compacted} record of that slot.
   */
  public static int count(List<LogRecord> records, long throughSlot) {
    int count = 0;
    int lost = 0; // a Lost record may only be deleted together with the record that bounds it
    while (count < records.size() && isDroppable(records.get(count), throughSlot)) {
      lost = records.get(count) instanceof LogRecord.Lost ? lost + 1 : 0;
      count++;
    }
    return count - lost;
  }

  private static boolean isDroppable(LogRecord record, long throughSlot) {
    if (record instanceof LogRecord.Voted voted) {
      return voted.slot() <= throughSlot;
    } else if (record instanceof LogRecord.Learnt learnt) {
      return learnt.slot() <= throughSlot;
    } else if (record instanceof LogRecord.Installed installed) {
      return installed.slot() <= throughSlot;
    } else if (record instanceof LogRecord.Compacted compacted) {
      return compacted.throughSlot() < throughSlot;
    } else if (record instanceof LogRecord.Reached reached) {
      return reached.votedThrough() <= throughSlot && reached.compactedThrough() < throughSlot;
    }
    return true;
  }
}
