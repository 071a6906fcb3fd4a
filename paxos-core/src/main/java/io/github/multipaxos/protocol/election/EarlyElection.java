package io.github.multipaxos.protocol.election;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.proposer.PreVoteCause;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when this node starts a pre-vote before its election timeout has expired (rules E9 and
 * E10). The candidates take turns, in an order that all of them compute alike. Safety does not
 * depend on it.
 */
final class EarlyElection {

  /** The time between the turns of two candidates. Their ticks may be nearly one tick apart. */
  private static final int TURN_TICKS = 2;

  private final NodeId self;
  private final List<NodeId> order = new ArrayList<>();
  private PreVoteCause cause = PreVoteCause.TIMEOUT;
  private long sinceTick;
  private int delayTicks;

  /**
   * Orders the candidates by priority. The cluster id orders equals, so that the groups of a host
   * do not all elect the same member.
   */
  EarlyElection(ProtocolConfig config, long clusterId) {
    this.self = config.self();
    Membership members = config.membership();
    Jitter shared = new Jitter(clusterId);
    List<NodeId> shuffled = new ArrayList<>();
    for (NodeId node : members.leaders()) {
      shuffled.add(shared.below(shuffled.size() + 1), node);
    }
    for (NodeId node : shuffled) {
      int place = order.size();
      int priority = members.settings(node).priority();
      while (place > 0 && members.settings(order.get(place - 1)).priority() < priority) {
        place--;
      }
      order.add(place, node);
    }
  }

  /** Plans a pre-vote for this node's turn. {@code absent}, which may be nobody, has no turn. */
  void plan(PreVoteCause cause, NodeId absent, long tick) {
    if (order.contains(self)) {
      this.cause = cause;
      sinceTick = tick;
      delayTicks = TURN_TICKS * (order.indexOf(self) - (precedesSelf(absent) ? 1 : 0));
    }
  }

  /** Leaves the next pre-vote to the election timeout. */
  void cancel() {
    cause = PreVoteCause.TIMEOUT;
    delayTicks = 0;
  }

  PreVoteCause cause() {
    return cause;
  }

  /** Returns how long this node waits for the candidates before it; 0 if nothing is planned. */
  int delayTicks() {
    return delayTicks;
  }

  boolean isDue(long tick) {
    return cause != PreVoteCause.TIMEOUT && tick - sinceTick > delayTicks;
  }

  boolean precedesSelf(NodeId node) {
    return order.contains(node) && order.indexOf(node) < order.indexOf(self);
  }
}
