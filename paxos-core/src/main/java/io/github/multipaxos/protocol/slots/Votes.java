package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest vote of this node in each slot above the commit index (rule A9). The ballot of
 * every vote is kept in memory. Decrees are kept in memory up to a size limit; the rest must be
 * read from the durable log.
 *
 * <p>A node that keeps up never reaches the limit. A lagging node votes in every new slot while it
 * is still fetching old decrees, so its votes accumulate and could exhaust the heap. Votes normally
 * arrive in slot order, so memory holds the decrees of the lowest slots, which the node needs first
 * once it has caught up.
 */
public final class Votes {

  private final long maxBytes;
  private final TreeMap<Long, Vote> inMemory;
  private final BallotRuns inLog;
  private long memoryBytes;

  /**
   * Creates an empty collection.
   *
   * @param maxBytes the maximum memory for votes with their decrees, in bytes
   */
  Votes(long maxBytes) {
    this(maxBytes, new TreeMap<>(), new BallotRuns());
  }

  Votes(long maxBytes, TreeMap<Long, Vote> inMemory, BallotRuns inLog) {
    this.maxBytes = maxBytes;
    this.inMemory = inMemory;
    this.inLog = inLog;
    this.memoryBytes = inMemory.values().stream().mapToLong(Vote::bytes).sum();
  }

  /** Returns the maximum memory for votes with their decrees, in bytes. */
  long maxBytes() {
    return maxBytes;
  }

  /** Returns an independent copy. */
  Votes copy() {
    return new Votes(maxBytes, new TreeMap<>(inMemory), inLog.copy());
  }

  /**
   * Adds a vote that is in the log, or is about to be recorded there. It replaces any earlier vote
   * in the slot. A configuration change (stop sign) always stays in memory, because the protocol
   * must act on it as soon as it is committed (rule M2).
   */
  void put(long slot, Vote vote) {
    remove(slot);
    if (memoryBytes + vote.bytes() <= maxBytes || vote.decree() instanceof Decree.StopSign) {
      inMemory.put(slot, vote);
      memoryBytes += vote.bytes();
    } else {
      inLog.add(slot, vote.ballot());
    }
  }

  void remove(long slot) {
    Vote vote = inMemory.remove(slot);
    if (vote != null) {
      memoryBytes -= vote.bytes();
    } else if (!inLog.isEmpty()) {
      inLog.remove(slot);
    }
  }

  /** Removes the votes of the slots up to {@code slot}. */
  void removeThrough(long slot) {
    removeThrough(slot, (first, through, ballot) -> {});
  }

  /**
   * Removes the votes of the slots up to {@code slot}, and passes their slots and ballots to {@code
   * removed}.
   */
  void removeThrough(long slot, BallotRuns.Visitor removed) {
    while (!inMemory.isEmpty() && inMemory.firstKey() <= slot) {
      var first = inMemory.pollFirstEntry();
      memoryBytes -= first.getValue().bytes();
      removed.visit(first.getKey(), first.getKey(), first.getValue().ballot());
    }
    if (!inLog.isEmpty()) {
      inLog.forEach(0, slot, removed);
      inLog.removeThrough(slot);
    }
  }

  /**
   * Removes the uncommitted votes of the configurations before {@code epoch}, whose decrees can no
   * longer be chosen after the configuration change (rule M6).
   */
  void removeBefore(long epoch) {
    inMemory.values().removeIf(vote -> vote.ballot().epoch() < epoch);
    memoryBytes = inMemory.values().stream().mapToLong(Vote::bytes).sum();
    inLog.removeBefore(epoch);
  }

  void clear() {
    inMemory.clear();
    memoryBytes = 0;
    inLog.clear();
  }

  /** Returns the ballot of the vote in {@code slot}, or null if there is no vote. */
  public @Nullable Ballot ballot(long slot) {
    Vote vote = inMemory.get(slot);
    return vote == null ? inLog.get(slot) : vote.ballot();
  }

  /** Returns the vote in {@code slot} if its decree is in memory, otherwise null. */
  @Nullable Vote inMemory(long slot) {
    return inMemory.get(slot);
  }

  /** Returns a view of the votes whose decrees are in memory. */
  public SortedMap<Long, Vote> inMemory() {
    return SortedMaps.readOnly(inMemory);
  }

  /** Returns the ballots of the votes whose decrees are only on disk. */
  BallotRuns inLog() {
    return inLog;
  }

  /** Returns the last slot with a vote; 0 if there is none. */
  public long last() {
    return Math.max(inMemory.isEmpty() ? 0 : inMemory.lastKey(), inLog.last());
  }
}
