package io.github.multipaxos.testkit.records;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The durable records of a log in memory, which can be read, compacted and damaged. The caller
 * decides when a record becomes durable. Not thread-safe.
 */
public final class DurableRecords {

  private final List<LogRecord> records = new ArrayList<>();
  private final DecreeTable decrees = new DecreeTable();

  /** Adds the next record that has become durable. */
  public void add(LogRecord record) {
    records.add(record);
    decrees.add(record);
  }

  /** Returns a copy of the records, oldest first. */
  public List<LogRecord> list() {
    return List.copyOf(records);
  }

  /** Returns the decrees of consecutive slots, as {@code DurableLog.read} does. */
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
    return decrees.read(firstSlot, throughSlot, maxBytes);
  }

  /** Returns the votes of consecutive slots, as {@code DurableLog.readVotes} does. */
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) {
    return decrees.readVotes(firstSlot, throughSlot, maxBytes);
  }

  /** Deletes the oldest records that concern no slot above {@code throughSlot} (rule L8). */
  public void compact(long throughSlot) {
    records.subList(0, CompactablePrefix.count(records, throughSlot)).clear();
    decrees.forgetThrough(throughSlot);
  }

  /** Removes the matching records, as if they had never been written. */
  public void forget(Predicate<LogRecord> isForgotten) {
    removeAll().stream().filter(isForgotten.negate()).forEach(this::add);
  }

  /**
   * Damages the records at the matching indexes and returns their number. Replaces each run of them
   * by a report of the loss and a bound on the lost records, as a real log does (rules D5 and D6).
   */
  public int damage(IntPredicate isDamaged, String description) {
    List<LogRecord> before = removeAll();
    LogRecord.Reached reached = LogRecord.Reached.NOTHING;
    int count = 0;
    for (int i = 0; i < before.size(); i++) {
      reached = reached.with(before.get(i));
      if (isDamaged.test(i)) {
        count++;
        if (i + 1 == before.size() || !isDamaged.test(i + 1)) {
          add(new LogRecord.Lost(description));
          add(reached);
        }
      } else {
        add(before.get(i));
      }
    }
    return count;
  }

  private List<LogRecord> removeAll() {
    List<LogRecord> removed = list();
    records.clear();
    decrees.clear();
    return removed;
  }
}
