package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import java.util.TreeMap;

/**
 * Tracks the leader lease: the period in which a leader can be sure that no other node leads (rule
 * R4). The lease begins at the <em>send</em> time of a heartbeat round that an accept quorum has
 * acknowledged and guards. The time at which the answers arrive does not matter, because each
 * follower's guard began after the round was sent.
 */
final class Lease {

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final LeaseTerms terms;
  private final PeerProgress peers;
  private final TreeMap<Long, Long> tickByRound = new TreeMap<>(); // the first round of each tick
  private long confirmedTick = NEVER;
  private boolean isRevoked;

  Lease(LeaseTerms terms, PeerProgress peers) {
    this.terms = terms;
    this.peers = peers;
  }

  /**
   * Records that a round is sent. Only the first round of each tick is stored, because an
   * acknowledgement of a later round counts for it too.
   */
  void onRound(long round, long tick) {
    if (!terms.isOn() || isRevoked) {
      return;
    }
    while (!tickByRound.isEmpty() && tick - tickByRound.firstEntry().getValue() >= holdTicks()) {
      tickByRound.pollFirstEntry();
    }
    if (tickByRound.isEmpty() || tickByRound.lastEntry().getValue() < tick) {
      tickByRound.put(round, tick);
    }
    onAcknowledged(); // a leader that is a quorum by itself does not wait
  }

  private int holdTicks() {
    return Math.max(1, terms.holdTicks());
  }

  /**
   * Renews the lease: it now begins with the latest round that a quorum has acknowledged and
   * guards.
   */
  void onAcknowledged() {
    for (var sent : tickByRound.descendingMap().entrySet()) {
      if (peers.isGuarded(sent.getKey())) {
        confirmedTick = sent.getValue();
        SortedMaps.removeThrough(tickByRound, sent.getKey());
        return;
      }
    }
  }

  /** Ends the lease because the clock may be wrong (rule R6). Earlier rounds no longer count. */
  void invalidate() {
    tickByRound.clear();
    confirmedTick = NEVER;
  }

  /**
   * Ends the lease permanently, before another node is asked to campaign, because that node's
   * prepare overrides the guards of this lease (rule R7). The request may arrive at any time, so
   * there is no further lease in this ballot.
   */
  void revoke() {
    isRevoked = true;
    invalidate();
  }

  boolean isHeld(long tick) {
    return tick < endTick();
  }

  /** Returns the first tick in which the lease is no longer held. */
  long endTick() {
    return confirmedTick + terms.holdTicks();
  }
}
