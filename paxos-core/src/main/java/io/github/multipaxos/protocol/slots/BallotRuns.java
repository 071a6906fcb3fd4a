package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Ballot;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps each slot to the ballot in which this node last voted in that slot. A stable leader fills
 * consecutive slots in the same ballot, so consecutive slots with the same ballot are stored as one
 * run. Memory use therefore grows with the number of leaders and gaps, not with the number of
 * slots.
 */
final class BallotRuns {

  private final TreeMap<Long, BallotRun> byFirstSlot = new TreeMap<>();

  private record BallotRun(long throughSlot, Ballot ballot) {}

  /** Receives a run of consecutive slots. */
  @FunctionalInterface
  interface Visitor {
    void visit(long firstSlot, long throughSlot, Ballot ballot);
  }

  /** Returns an independent copy. */
  BallotRuns copy() {
    BallotRuns copy = new BallotRuns();
    copy.byFirstSlot.putAll(byFirstSlot);
    return copy;
  }

  boolean isEmpty() {
    return byFirstSlot.isEmpty();
  }

  /** Returns the ballot of {@code slot}, or null if the slot has none. */
  @Nullable Ballot get(long slot) {
    if (isEmpty()) {
      return null;
    }
    Map.Entry<Long, BallotRun> run = byFirstSlot.floorEntry(slot);
    return run == null || run.getValue().throughSlot() < slot ? null : run.getValue().ballot();
  }

  /** Sets the ballot of a slot that has none yet. */
  void add(long slot, Ballot ballot) {
    long first = slot;
    long through = slot;
    Map.Entry<Long, BallotRun> lower = byFirstSlot.lowerEntry(slot);
    if (lower != null && lower.getValue().equals(new BallotRun(slot - 1, ballot))) {
      first = lower.getKey();
    }
    BallotRun upper = byFirstSlot.get(slot + 1);
    if (upper != null && upper.ballot().equals(ballot)) {
      byFirstSlot.remove(slot + 1);
      through = upper.throughSlot();
    }
    byFirstSlot.put(first, new BallotRun(through, ballot));
  }

  void remove(long slot) {
    Map.Entry<Long, BallotRun> entry = byFirstSlot.floorEntry(slot);
    if (entry == null || entry.getValue().throughSlot() < slot) {
      return;
    }
    BallotRun run = entry.getValue();
    byFirstSlot.remove(entry.getKey());
    if (entry.getKey() < slot) {
      byFirstSlot.put(entry.getKey(), new BallotRun(slot - 1, run.ballot()));
    }
    if (slot < run.throughSlot()) {
      byFirstSlot.put(slot + 1, run);
    }
  }

  void removeThrough(long slot) {
    Map.Entry<Long, BallotRun> last = byFirstSlot.floorEntry(slot);
    SortedMaps.removeThrough(byFirstSlot, slot);
    if (last != null && last.getValue().throughSlot() > slot) {
      byFirstSlot.put(slot + 1, last.getValue());
    }
  }

  /** Removes the slots whose ballots belong to a configuration before {@code epoch}. */
  void removeBefore(long epoch) {
    byFirstSlot.values().removeIf(run -> run.ballot().epoch() < epoch);
  }

  void clear() {
    byFirstSlot.clear();
  }

  /**
   * Returns the lowest slot at or above {@code slot} that has a ballot; {@link Long#MAX_VALUE} if
   * there is none.
   */
  long firstFrom(long slot) {
    if (get(slot) != null) {
      return slot;
    }
    Long higher = byFirstSlot.higherKey(slot);
    return higher == null ? Long.MAX_VALUE : higher;
  }

  /**
   * Returns the last slot of the run (consecutive slots with the same ballot) that contains {@code
   * slot}.
   */
  long throughOf(long slot) {
    return byFirstSlot.floorEntry(slot).getValue().throughSlot();
  }

  /** Returns the highest slot that has a ballot; 0 if there is none. */
  long last() {
    return byFirstSlot.isEmpty() ? 0 : byFirstSlot.lastEntry().getValue().throughSlot();
  }

  /**
   * Visits the runs within this range of slots, in slot order. A range of slots without a ballot is
   * skipped with a single lookup, however long it is.
   */
  void forEach(long firstSlot, long throughSlot, Visitor visitor) {
    long slot = firstFrom(firstSlot);
    while (slot <= throughSlot) {
      BallotRun run = byFirstSlot.floorEntry(slot).getValue();
      visitor.visit(slot, Math.min(run.throughSlot(), throughSlot), run.ballot());
      Long next = byFirstSlot.higherKey(slot);
      slot = next == null ? Long.MAX_VALUE : next;
    }
  }

  /** Like {@link #forEach}, but visits only the runs of the given ballot. */
  void forEachOf(Ballot ballot, long firstSlot, long throughSlot, Visitor visitor) {
    if (isEmpty()) {
      return;
    }
    forEach(
        firstSlot,
        throughSlot,
        (first, through, other) -> {
          if (other.equals(ballot)) {
            visitor.visit(first, through, other);
          }
        });
  }
}
