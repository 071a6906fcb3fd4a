package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects that nothing is chosen because this leader's own disk hangs (rule E6). Such a leader
 * cannot store what it learns of a peer that has restarted, so it does not count that peer's votes,
 * although the others may be a quorum without it.
 */
final class HungDiskDetector {

  /** A shorter pause of the disk is not worth an election, which may need that disk too. */
  private static final int ELECTION_TIMEOUTS = 3;

  private final Membership membership;
  private final NodeId self;
  private final int electionTicks;
  private final Set<NodeId> voted = new TreeSet<>();
  private final List<NodeId> quick = new ArrayList<>();

  /** The slot that is being watched, or 0. */
  private long slot;

  private long proposedTick;
  private long dueTick;

  HungDiskDetector(ProtocolConfig config) {
    this.membership = config.membership();
    this.self = config.self();
    this.electionTicks = config.timing().electionTicks();
  }

  /** Watches a proposed slot, unless another one is being watched. */
  void onProposed(long proposed, long tick) {
    if (slot == 0) {
      slot = proposed;
      proposedTick = tick;
      dueTick = tick + (long) ELECTION_TIMEOUTS * electionTicks;
      voted.clear();
      quick.clear();
    }
  }

  void onVote(NodeId from, long voteSlot, long tick) {
    if (from.equals(self) && voteSlot >= slot) {
      slot = 0;
    } else if (voteSlot == slot && voted.add(from)) {
      if (tick - proposedTick < electionTicks / 3) {
        quick.add(from);
      }
      slot = membership.isAcceptQuorum(voted) ? 0 : slot;
    }
  }

  /**
   * Returns the voters with a quick disk, each time that the leader has waited long for its own.
   */
  List<NodeId> onTick(long tick) {
    if (slot == 0 || tick < dueTick) {
      return List.of();
    }
    dueTick = tick + (long) ELECTION_TIMEOUTS * electionTicks;
    return List.copyOf(quick);
  }
}
