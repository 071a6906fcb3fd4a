package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.collection.RangeSet;
import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Buffers committed slots that cannot be applied yet, because the chosen decree of an earlier slot
 * is still missing. The decree of such a slot is either in memory, or marked as stored only in the
 * log (rule A9).
 */
public final class ChosenAhead {

  private final TreeMap<Long, Decree> decrees;
  private final RangeSet inLog;
  private long replayedBytes; // since memory last held no decree

  ChosenAhead() {
    this(new TreeMap<>(), new RangeSet());
  }

  private ChosenAhead(TreeMap<Long, Decree> decrees, RangeSet inLog) {
    this.decrees = decrees;
    this.inLog = inLog;
  }

  /** Returns an independent copy. */
  ChosenAhead copy() {
    return new ChosenAhead(new TreeMap<>(decrees), inLog.copy());
  }

  /** Returns a view of the decrees that are in memory. */
  SortedMap<Long, Decree> inMemory() {
    return SortedMaps.readOnly(decrees);
  }

  boolean contains(long slot) {
    return (!decrees.isEmpty() && decrees.containsKey(slot)) || inLog.contains(slot);
  }

  /**
   * Returns the lowest buffered slot above {@code slot}; {@link Long#MAX_VALUE} if there is none.
   */
  long firstAbove(long slot) {
    Long first = decrees.isEmpty() ? null : decrees.higherKey(slot);
    return Math.min(first == null ? Long.MAX_VALUE : first, inLog.firstAbove(slot));
  }

  void add(long slot, Decree decree) {
    if (inLog.contains(slot)) {
      return;
    }
    Decree known = decrees.putIfAbsent(slot, decree);
    if (known != null && !known.equals(decree)) { // rule L3
      throw new SafetyViolation(
          "two decrees were chosen in slot " + slot + ": " + known + " and " + decree);
    }
  }

  /**
   * Marks a range of slots as chosen without loading their decrees into memory. The latest log
   * record of each slot must contain the chosen decree.
   */
  void addInLog(long firstSlot, long throughSlot) {
    inLog.add(firstSlot, throughSlot);
  }

  /**
   * Removes and returns the chosen decree of {@code slot}; returns null if that decree is not
   * buffered in memory.
   */
  @Nullable Decree take(long slot) {
    return decrees.isEmpty() ? null : decrees.remove(slot);
  }

  /**
   * Returns the last slot of the contiguous range, starting at {@code slot}, whose chosen decrees
   * are stored only in the log. Returns 0 if {@code slot} is not in such a range.
   */
  long inLogThrough(long slot) {
    return inLog.contains(slot) ? inLog.throughOf(slot) : 0;
  }

  /**
   * Adds the chosen decree of a replayed log record, which supersedes earlier records of its slot.
   * Decrees stay in memory up to {@code maxBytes}, so that they can be compared with the decrees of
   * later leaders (rules L3 and P12). A configuration change (stop sign) always stays in memory,
   * because the protocol must act on it as soon as it is committed (rule M2).
   */
  void replay(long slot, Decree decree, long maxBytes) {
    remove(slot);
    replayedBytes = decree.bytes() + (decrees.isEmpty() ? 0 : replayedBytes);
    if (replayedBytes <= maxBytes || decree instanceof Decree.StopSign) {
      add(slot, decree);
    } else {
      addInLog(slot, slot);
    }
  }

  /** Removes a slot, and returns whether it was buffered. */
  boolean remove(long slot) {
    if (!contains(slot)) {
      return false;
    }
    decrees.remove(slot);
    inLog.remove(slot);
    return true;
  }

  /** Visits all buffered slots, in ascending order. */
  void forEachSlot(LongConsumer visitor) {
    for (long slot = firstAbove(0); slot != Long.MAX_VALUE; slot = firstAbove(slot)) {
      visitor.accept(slot);
    }
  }

  void removeThrough(long slot) {
    SortedMaps.removeThrough(decrees, slot);
    inLog.removeThrough(slot);
  }

  /** Visits the decrees that are in memory. */
  public void forEach(BiConsumer<Long, Decree> visitor) {
    decrees.forEach(visitor);
  }

  /**
   * Returns the size in bytes of the buffered decrees plus the in-memory decrees of {@code votes},
   * counting each slot once.
   */
  public long bytesWith(Votes votes) {
    long bytes = 0;
    for (Vote vote : votes.inMemory().values()) {
      bytes += vote.decree().bytes();
    }
    for (var entry : decrees.entrySet()) {
      bytes += votes.inMemory().containsKey(entry.getKey()) ? 0 : entry.getValue().bytes();
    }
    return bytes;
  }
}
