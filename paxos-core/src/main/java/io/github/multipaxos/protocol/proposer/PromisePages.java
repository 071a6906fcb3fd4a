package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Vote;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reassembles an acceptor's promise that is split over several messages (pages), each of which
 * reports the votes in a range of slots (rule P2).
 *
 * <p>During phase 1, the acceptor casts no new vote at or below the candidate's ballot: its promise
 * rules out lower ballots, and the candidate has not proposed anything yet. Pages can therefore be
 * combined in any order, even if they respond to different retransmissions of the prepare.
 */
final class PromisePages {

  private final long firstSlot;
  private final SortedMap<Long, Vote> votes = new TreeMap<>();
  private final SortedMap<Long, Long> throughByFirst = new TreeMap<>();
  private long chosenThrough;
  private long faultyThrough;

  /** Starts reassembling a promise that must cover every slot from {@code firstSlot} on. */
  PromisePages(long firstSlot) {
    this.firstSlot = firstSlot;
  }

  /**
   * Adds one part of the promise. Returns false if it is a duplicate: an earlier part had the same
   * first slot and covered at least as many slots.
   */
  boolean add(Promise promise) {
    Long before = throughByFirst.get(promise.firstSlot());
    votes.putAll(promise.votes());
    throughByFirst.merge(promise.firstSlot(), promise.throughSlot(), Math::max);
    chosenThrough = Math.max(chosenThrough, promise.chosenThrough());
    faultyThrough = Math.max(faultyThrough, promise.faultyThrough());
    return before == null || before < promise.throughSlot();
  }

  /** Returns the last slot in which the acceptor may have lost a vote (rule A8). */
  long faultyThrough() {
    return faultyThrough;
  }

  /**
   * Returns whether the acceptor may have lost a vote in the slot through log corruption (rule A8).
   */
  boolean isFaulty(long slot) {
    return slot > chosenThrough && slot <= faultyThrough && !votes.containsKey(slot);
  }

  /**
   * Returns whether the received parts of the promise cover every slot that is not known to be
   * chosen.
   *
   * @param prefix the highest commit index that any acceptor has reported
   */
  boolean isComplete(long prefix) {
    return firstMissing(prefix) == Long.MAX_VALUE;
  }

  /**
   * Returns the first uncommitted slot that no received part of the promise covers; {@link
   * Long#MAX_VALUE} if the promise is complete.
   */
  long firstMissing(long prefix) {
    long next = Math.max(firstSlot, Math.max(prefix, chosenThrough) + 1);
    for (var range : throughByFirst.entrySet()) {
      if (range.getKey() > next) {
        return next;
      }
      if (range.getValue() == Long.MAX_VALUE) {
        return Long.MAX_VALUE;
      }
      next = Math.max(next, range.getValue() + 1);
    }
    return next;
  }

  SortedMap<Long, Vote> votes() {
    return votes;
  }
}
