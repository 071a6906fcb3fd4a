package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;

/**
 * Protects the lease of a leader whose heartbeat this node has acknowledged: for one lease
 * duration, this node promises no ballot to any other node, including itself (rule R5). The
 * duration is taken from this node's own configuration, not from the leader.
 */
final class LeaseGuard {

  private final NodeId self;
  private final LeaseTerms terms;
  private final long bootEndTick;
  private Ballot guarded = Ballot.NONE;
  private long endTick;

  /**
   * Creates the guard of a node that has just started. Before it was restarted, the node may have
   * acknowledged the heartbeat of any leader, and it has no record of that. It therefore refuses
   * all candidates for one lease duration.
   */
  LeaseGuard(ProtocolConfig config) {
    boolean isAlone = config.membership().voters().size() == 1;
    this.self = config.self();
    this.terms = isAlone ? LeaseTerms.OFF : config.timing().lease();
    this.bootEndTick = config.boot() > 1 ? terms.guardTicks() : 0;
  }

  /**
   * Starts or renews the guard for the leader whose heartbeat is about to be acknowledged, and
   * returns the guard's duration in milliseconds. Returns 0 for a leader of a lower ballot than the
   * guarded one: that leader has been replaced and holds no lease, and the guard does not change.
   */
  long onLeader(Ballot leader, long tick) {
    if (!leader.isBelow(guarded)) {
      guarded = leader;
      endTick = tick + terms.guardTicks();
    }
    return leader.equals(guarded) ? terms.millis() : 0;
  }

  /** Starts the guard for the candidate of a promised ballot, as if it were already the leader. */
  void onPromised(Ballot promised, long tick) {
    if (promised.isAbove(guarded)) {
      guarded = promised;
      endTick = tick + terms.guardTicks();
    }
  }

  /**
   * Returns whether a candidate must be refused although its ballot is high enough.
   *
   * @param released the ballot of a leader that has given up its lease and asked the candidate to
   *     campaign. All leases of lower ballots have ended too. The guard of a restarted node still
   *     applies, because it may protect a leader of a higher ballot
   */
  boolean refuses(NodeId candidate, Ballot released, long tick) {
    if (tick < bootEndTick) {
      return true;
    }
    return tick < endTick && !guarded.node().equals(candidate) && released.isBelow(guarded);
  }

  /** Returns whether this node must not campaign on its own initiative. */
  boolean refusesSelf(long tick) {
    return refuses(self, Ballot.NONE, tick);
  }

  /**
   * Returns the ballot of the leader whose lease is guarded; {@link Ballot#NONE} if it is not
   * known, because this node was restarted.
   */
  Ballot guarded(long tick) {
    return tick < bootEndTick ? Ballot.NONE : guarded;
  }
}
