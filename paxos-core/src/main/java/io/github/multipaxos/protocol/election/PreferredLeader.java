package io.github.multipaxos.protocol.election;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.function.Predicate;

/**
 * Decides when a leader transfers leadership to a member with a higher priority (rule E8).
 *
 * <p>The higher-priority member may lose leadership again, for instance because its disk is slow.
 * The node then reports it as one to avoid for a while (rule E14), so that it is not ready here.
 */
final class PreferredLeader {

  /**
   * How long a higher-priority member must be reachable and caught up before a transfer to it, in
   * election timeouts.
   */
  private static final int READY_TIMEOUTS = 3;

  private final Membership membership;
  private final NodeId self;
  private final long waitTicks;
  private NodeId candidate = NodeId.NOBODY;
  private long sinceTick;

  PreferredLeader(ProtocolConfig config) {
    this.membership = config.membership();
    this.self = config.self();
    this.waitTicks = (long) READY_TIMEOUTS * config.timing().electionTicks();
  }

  /**
   * Called when this node becomes the leader. Resets the timer that measures how long a
   * higher-priority member has been ready to lead.
   */
  void onElected() {
    candidate = NodeId.NOBODY;
  }

  /**
   * Returns the member to which leadership should be transferred now; {@link NodeId#NOBODY} if this
   * node should keep it.
   *
   * @param isReady returns whether a member could lead at once
   */
  NodeId due(Predicate<NodeId> isReady, long tick) {
    if (membership.settings().isEmpty()) {
      return NodeId.NOBODY; // all priorities are equal
    }
    NodeId best = best(isReady);
    if (!best.equals(candidate)) {
      candidate = best;
      sinceTick = tick;
    }
    if (best.equals(NodeId.NOBODY) || tick - sinceTick < waitTicks) {
      return NodeId.NOBODY;
    }
    candidate = NodeId.NOBODY;
    return best;
  }

  private NodeId best(Predicate<NodeId> isReady) {
    NodeId best = NodeId.NOBODY;
    int highest = membership.settings(self).priority();
    for (var entry : membership.settings().entrySet()) {
      int priority = entry.getValue().priority();
      if (priority > highest && isReady.test(entry.getKey())) {
        best = entry.getKey();
        highest = priority;
      }
    }
    return best;
  }
}
