package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest vote of this node in each slot above the chosen prefix (rule A9). All ballots
 * are in memory, but decrees only up to a limit in bytes; the other decrees are only in the log.
 *
 * <p>A node that keeps up never reaches the limit. A node that lags votes in every new slot while
 * it still fetches old decrees, and the decrees of these votes can be larger than its heap. Votes
 * arrive in slot order, so the decrees in memory are those that are needed first when the gap
 * closes.
 */
final class Votes {

  private final long maxBytes;
  private final TreeMap<Long, Vote> held;
  private final BallotRuns inLog;
  private long heldBytes;

  /**
   * Creates an empty collection.
   *
   * @param maxBytes the maximum memory for votes with their decrees, in bytes
   */
  Votes(long maxBytes) {
    this(maxBytes, new TreeMap<>(), new BallotRuns());
  }

  Votes(long maxBytes, TreeMap<Long, Vote> held, BallotRuns inLog) {
    this.maxBytes = maxBytes;
    this.held = held;
    this.inLog = inLog;
    this.heldBytes = held.values().stream().mapToLong(Vote::bytes).sum();
  }

  /** Returns an independent copy. */
  Votes copy() {
    return new Votes(maxBytes, new TreeMap<>(held), inLog.copy());
  }

  /**
   * Adds a vote that is in the log, or is about to be recorded there. It replaces any earlier vote
   * in the slot. A stop sign always stays in memory, because this node must see it when it joins
   * the prefix (rule M2).
   */
  void put(long slot, Vote vote) {
    remove(slot);
    if (heldBytes + vote.bytes() <= maxBytes || vote.decree() instanceof Decree.StopSign) {
      held.put(slot, vote);
      heldBytes += vote.bytes();
    } else {
      inLog.add(slot, vote.ballot());
    }
  }

  void remove(long slot) {
    Vote vote = held.remove(slot);
    if (vote != null) {
      heldBytes -= vote.bytes();
    } else if (!inLog.isEmpty()) {
      inLog.remove(slot);
    }
  }

  /** Removes the votes of the slots up to this one. */
  void removeThrough(long slot) {
    removeThrough(slot, (first, through, ballot) -> {});
  }

  /**
   * Removes the votes of the slots up to this one, and passes their slots and ballots to {@code
   * removed}.
   */
  void removeThrough(long slot, BallotRuns.Visitor removed) {
    while (!held.isEmpty() && held.firstKey() <= slot) {
      var first = held.pollFirstEntry();
      heldBytes -= first.getValue().bytes();
      removed.visit(first.getKey(), first.getKey(), first.getValue().ballot());
    }
    if (!inLog.isEmpty()) {
      inLog.forEach(0, slot, removed);
      inLog.removeThrough(slot);
    }
  }

  /** Removes the votes of earlier epochs, which are void above the stop sign (rule M6). */
  void removeBefore(long epoch) {
    held.values().removeIf(vote -> vote.ballot().epoch() < epoch);
    heldBytes = held.values().stream().mapToLong(Vote::bytes).sum();
    inLog.removeBefore(epoch);
  }

  void clear() {
    held.clear();
    heldBytes = 0;
    inLog.clear();
  }

  /** Returns the ballot of the vote in that slot, or null if there is no vote. */
  @Nullable Ballot ballot(long slot) {
    Vote vote = held.get(slot);
    return vote == null ? inLog.get(slot) : vote.ballot();
  }

  /** Returns the vote in that slot if its decree is in memory, otherwise null. */
  @Nullable Vote held(long slot) {
    return held.get(slot);
  }

  /** Returns a view of the votes whose decrees are in memory. */
  SortedMap<Long, Vote> held() {
    return SortedMaps.readOnly(held);
  }

  /** Returns the ballots of the votes whose decrees are only on disk. */
  BallotRuns inLog() {
    return inLog;
  }

  /** Returns the last slot with a vote; 0 if there is none. */
  long last() {
    return Math.max(held.isEmpty() ? 0 : held.lastKey(), inLog.last());
  }
}
