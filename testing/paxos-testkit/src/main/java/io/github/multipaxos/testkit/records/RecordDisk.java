package io.github.multipaxos.testkit.records;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The records of a log in memory. A record is first written, and becomes durable with a sync. The
 * caller decides when a sync completes and which fault happens. Not thread-safe.
 */
public final class RecordDisk {

  private final List<LogRecord> records = new ArrayList<>();
  private final DecreeTable decrees = new DecreeTable();
  private final List<LogRecord> unsynced = new ArrayList<>();
  private int durableThrough;

  /** Returns a copy in which the same records are durable, and the same are not. */
  public RecordDisk copy() {
    RecordDisk copy = new RecordDisk();
    records.forEach(copy::add);
    copy.write(unsynced);
    copy.durableThrough = durableThrough;
    return copy;
  }

  /** Writes records, which are not durable yet. */
  public void write(List<LogRecord> written) {
    unsynced.addAll(written);
  }

  /** Returns the number of the last written record. Compaction and damage do not change it. */
  public int writtenThrough() {
    return durableThrough + unsynced.size();
  }

  /** Returns the number of the last durable record. */
  public int durableThrough() {
    return durableThrough;
  }

  /** Makes the oldest {@code count} unsynced records durable. */
  public void sync(int count) {
    List<LogRecord> synced = unsynced.subList(0, count);
    synced.forEach(this::add);
    synced.clear();
    durableThrough += count;
  }

  /** Keeps the oldest {@code kept} unsynced records, and returns the others, which are lost. */
  public List<LogRecord> cutPower(int kept) {
    sync(kept);
    List<LogRecord> lost = unsynced();
    unsynced.clear();
    return lost;
  }

  /** Returns the records that are written but not durable, oldest first. */
  public List<LogRecord> unsynced() {
    return List.copyOf(unsynced);
  }

  /** Returns all records, durable or not, oldest first. */
  public List<LogRecord> written() {
    List<LogRecord> written = new ArrayList<>(records);
    written.addAll(unsynced);
    return written;
  }

  private void add(LogRecord record) {
    records.add(record);
    decrees.add(record);
  }

  /** Returns the durable records, oldest first. */
  public List<LogRecord> durable() {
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

  /** Returns the decree of the latest durable record of the slot, or null. */
  public @Nullable Decree durableDecree(long slot) {
    return decrees.decree(slot);
  }

  /** Returns the decree of the latest record of the slot, durable or not, or null. */
  public @Nullable Decree writtenDecree(long slot) {
    DecreeTable latest = new DecreeTable();
    unsynced.forEach(latest::add);
    Decree decree = latest.decree(slot);
    return decree != null ? decree : durableDecree(slot);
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
    List<LogRecord> removed = durable();
    records.clear();
    decrees.clear();
    return removed;
  }
}
