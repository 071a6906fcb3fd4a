package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Detects that this leader's own disk slows the cluster down (rule E6). Samples one slot at a time,
 * and compares the time until this node's own vote is durable with the time until a quorum of other
 * nodes has voted. Leadership is transferred only if the local disk hangs or is much slower in many
 * consecutive samples. The target must be a much faster voter, so that leadership does not move
 * back and forth.
 */
final class SlowDiskDetector {

  private static final int TIMES_SLOWER = 3;
  private static final int SAMPLES = 20;

  private final Membership membership;
  private final NodeId self;
  private final int hangTicks;
  private final Set<NodeId> voted = new LinkedHashSet<>(); // in the order of their votes
  private long slot;
  private long sinceTick;
  private long othersTicks = -1;
  private int slowSamples;

  SlowDiskDetector(ProtocolConfig config) {
    this.membership = config.membership();
    this.self = config.self();
    this.hangTicks = config.timing().electionTicks();
  }

  /** Starts timing a proposed slot, unless another one is being timed. */
  void onProposed(long proposed, long tick) {
    if (slot == 0) {
      slot = proposed;
      sinceTick = tick;
      othersTicks = -1;
      voted.clear();
    }
  }

  /**
   * Records the latency of a vote in the sampled slot. Returns the nodes to which leadership should
   * be transferred, the fastest first; none if this node should keep it.
   */
  List<NodeId> onVote(NodeId from, long voteSlot, long tick) {
    if (voteSlot != slot) {
      return List.of();
    }
    if (from.equals(self)) {
      return end(tick);
    }
    voted.add(from);
    if (othersTicks < 0 && membership.isAcceptQuorum(voted)) {
      othersTicks = tick - sinceTick;
    }
    return List.of();
  }

  /**
   * Stops timing the sampled slot if this node's own vote is not durable within an election
   * timeout. The local disk then counts as hung, provided that a quorum of other nodes voted in
   * much less than an election timeout. Returns the targets for a leadership transfer, as {@link
   * #onVote} does.
   */
  List<NodeId> onTick(long tick) {
    if (slot != 0 && tick - sinceTick >= hangTicks) {
      return end(tick);
    }
    return List.of();
  }

  private List<NodeId> end(long tick) {
    long ownTicks = tick - sinceTick;
    boolean isSlow = othersTicks >= 0 && ownTicks > TIMES_SLOWER * (othersTicks + 1);
    boolean isHung = isSlow && ownTicks >= hangTicks;
    slowSamples = isSlow ? slowSamples + 1 : 0;
    slot = 0;
    if (isHung || slowSamples >= SAMPLES) {
      slowSamples = 0;
      boolean canElect = membership.isPrepareQuorum(voted); // without this node's promise
      return canElect ? List.copyOf(voted) : List.of();
    }
    return List.of();
  }
}
