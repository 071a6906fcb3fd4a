package io.github.multipaxos.protocol.election;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;

/**
 * Protects the lease of a leader whose heartbeat this node has acknowledged: for one lease
 * duration, this node refuses all other candidates and does not campaign itself (rule R5). The
 * duration is taken from this node's own configuration, not from the leader.
 */
final class LeaseGuard {

  private final NodeId self;
  private final LeaseTerms terms;
  private final long bootEndTick;
  private Ballot guarded = Ballot.NONE;
  private long endTick;

  /**
   * Creates the guard when the node starts. A restarted node does not remember whether it granted a
   * lease just before it stopped, or to which leader. It therefore refuses all candidates for one
   * lease duration.
   */
  LeaseGuard(ProtocolConfig config) {
    boolean isAlone = config.membership().voters().size() == 1;
    this.self = config.self();
    this.terms = isAlone ? LeaseTerms.OFF : config.timing().lease();
    this.bootEndTick = config.boot() > 1 ? terms.guardTicks() : 0;
  }

  /**
   * Starts or extends the period in which this node refuses candidates other than {@code leader},
   * and returns its duration in milliseconds for the heartbeat acknowledgement. Returns 0 and
   * changes nothing if this node already protects the lease of a higher ballot, because {@code
   * leader} has then been replaced.
   */
  long onLeader(Ballot leader, long tick) {
    if (!leader.isBelow(guarded)) {
      guarded = leader;
      endTick = tick + terms.guardTicks();
    }
    return leader.equals(guarded) ? terms.millis() : 0;
  }

  /**
   * Refuses other candidates for one lease duration after a promise, as if the owner of the
   * promised ballot were already the leader.
   */
  void onPromised(Ballot promised, long tick) {
    if (promised.isAbove(guarded)) {
      guarded = promised;
      endTick = tick + terms.guardTicks();
    }
  }

  /**
   * Returns whether a candidate must be refused because another node may still hold a leader lease.
   *
   * @param released the ballot of a leader that has given up its lease and asked the candidate to
   *     campaign. The leases of that ballot and of lower ballots no longer block the candidate. For
   *     one lease duration after a restart, this node refuses every candidate regardless of {@code
   *     released}, because it may have granted a lease to a later leader before the restart
   */
  boolean refuses(NodeId candidate, Ballot released, long tick) {
    if (tick < bootEndTick) {
      return true;
    }
    return tick < endTick && !guarded.node().equals(candidate) && released.isBelow(guarded);
  }

  /**
   * Returns whether this node must not start an election, because another node may hold a lease.
   */
  boolean refusesSelf(long tick) {
    return refuses(self, Ballot.NONE, tick);
  }

  /**
   * Returns the ballot of the leader whose lease this node protects; {@link Ballot#NONE} for one
   * lease duration after a restart, when that ballot is unknown.
   */
  Ballot guarded(long tick) {
    return tick < bootEndTick ? Ballot.NONE : guarded;
  }
}
