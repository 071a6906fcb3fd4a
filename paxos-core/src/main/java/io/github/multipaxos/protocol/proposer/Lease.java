package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.protocol.step.LeaseTerms;
import java.util.TreeMap;

/**
 * Tracks the leader lease: the period in which a leader can be sure that no other node leads (rule
 * R4). The lease begins at the <em>send</em> time of a heartbeat round that an accept quorum has
 * acknowledged. This is safe because each follower refuses other candidates for one lease duration
 * after it <em>receives</em> the heartbeat, so the follower's period starts no earlier than the
 * lease.
 */
public final class Lease {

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
   * Records the send time of a heartbeat round. Only the first round of each tick is stored,
   * because all rounds of one tick give the lease the same start time.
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
   * Renews the lease, counting from the send time of the latest heartbeat that a quorum has
   * acknowledged with a lease grant.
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

  /**
   * Ends the lease because the clock may be wrong (rule R6). Acknowledgements of heartbeats sent
   * before this call cannot renew the lease.
   */
  public void invalidate() {
    tickByRound.clear();
    confirmedTick = NEVER;
  }

  /**
   * Ends the lease permanently before a leadership transfer or a configuration change, because the
   * next leader is then elected without waiting for the lease to expire (rules R7 and M7). A
   * delayed {@code TimeoutNow} may start that election at any later time, so this leader never
   * takes a lease in this ballot again.
   */
  void revoke() {
    isRevoked = true;
    invalidate();
  }

  boolean isHeld(long tick) {
    return tick < endTick();
  }

  /** Returns the first tick in which the lease is no longer held. */
  public long endTick() {
    return confirmedTick + terms.holdTicks();
  }
}
