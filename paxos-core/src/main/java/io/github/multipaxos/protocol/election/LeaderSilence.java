package io.github.multipaxos.protocol.election;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolTiming;

/**
 * Decides whether the leader has been silent for longer than is usual among these members (rule
 * E12). What it has learned outlives leaders and epochs. Safety does not depend on it.
 */
public final class LeaderSilence {

  /** A silence is unusual if it is this many times as long as the longest recent one. */
  private static final double MARGIN = 1.5;

  /** The longest silence counts half after so many election timeouts. */
  private static final int HALF_LIFE_TIMEOUTS = 300;

  /** A pause of this node is no outlier for so many election timeouts after a similar silence. */
  private static final int PRECEDENT_TIMEOUTS = 3 * HALF_LIFE_TIMEOUTS;

  /**
   * The election timer fires after at most so many election timeouts. A longer silence is an
   * outage, and says nothing about a working leader. A new process listens for as long before it
   * suspects anybody.
   */
  private static final int OUTAGE_TIMEOUTS = 2;

  /** An election takes three exchanges with a quorum, and is worth it after twice that time. */
  private static final int QUORUM_DELAYS = 6;

  private static final long NEVER = Long.MAX_VALUE;

  private final ProtocolTiming timing;
  private long firstSuspicionTick = NEVER;
  private double longestTicks;
  private long longestAtTick;
  private long quorumTicks;

  // A recent long silence, whether the leader or this node has caused it.
  private long precedentTicks;
  private long precedentAtTick;

  private NodeId leader = NodeId.NOBODY;
  private long heardTick;
  private long heldUpTicks;
  private boolean isSuspected;

  /** A leader that was replaced while it was suspected, and may only have paused. */
  private NodeId replaced = NodeId.NOBODY;

  private long replacedHeardTick;

  public LeaderSilence(ProtocolTiming timing) {
    this.timing = timing;
  }

  /** Begins to listen to a leader, which may be this node itself. */
  void onLeader(NodeId next, long tick) {
    if (timing.suspicionTicks() == 0 || next.equals(leader)) {
      return;
    }
    if (isSuspected) {
      replaced = leader;
      replacedHeardTick = heardTick;
    }
    firstSuspicionTick = Math.min(firstSuspicionTick, tick + outageTicks());
    leader = next;
    restart(tick);
  }

  /** Notes a message of any kind. Returns whether it ends a suspicion of its sender. */
  boolean onMessage(NodeId from, long tick) {
    if (from.equals(replaced)) {
      replaced = NodeId.NOBODY;
      onSilenceEnded(tick - replacedHeardTick, 0, tick);
    }
    return onExcused(from, tick);
  }

  /** Counts a peer's silence anew. Returns whether that ends a suspicion of it. */
  boolean onExcused(NodeId from, long tick) {
    if (!from.equals(leader)) {
      return false;
    }
    boolean wasSuspected = isSuspected;
    onSilenceEnded(tick - heardTick, heldUpTicks, tick);
    restart(tick);
    return wasSuspected;
  }

  /** Returns the leader if its heartbeat is overdue, and otherwise {@link NodeId#NOBODY}. */
  public NodeId quietLeader(long tick) {
    return tick - heardTick > timing.heartbeatTicks() + 1 ? leader : NodeId.NOBODY;
  }

  /** Forgets a peer whose process has ended, since the time to restart it is no pause. */
  void onGone(NodeId peer) {
    replaced = peer.equals(replaced) ? NodeId.NOBODY : replaced;
    if (peer.equals(leader)) {
      leader = NodeId.NOBODY;
      isSuspected = false;
    }
  }

  private void restart(long tick) {
    heardTick = tick;
    heldUpTicks = 0;
    isSuspected = false;
  }

  /**
   * Learns from a silence, for {@code ownTicks} of which this node was held up. One pause of a
   * follower says nothing about leaders. If pauses recur, a leader's JVM is likely to pause alike.
   */
  private void onSilenceEnded(long ticks, long ownTicks, long tick) {
    if (!isLong(ticks) || ticks >= outageTicks()) {
      return;
    }
    if (tick - precedentAtTick > (long) PRECEDENT_TIMEOUTS * timing.electionTicks()) {
      precedentTicks = 0;
    }
    remember(ticks <= MARGIN * precedentTicks ? ticks : ticks - ownTicks, tick);
    if (MARGIN * ticks >= precedentTicks) {
      precedentTicks = ticks;
      precedentAtTick = tick;
    }
  }

  private boolean isLong(long ticks) {
    return MARGIN * ticks > timing.suspicionTicks();
  }

  private void remember(long ticks, long tick) {
    if (isLong(ticks) && ticks > longest(tick)) {
      longestTicks = (double) ticks;
      longestAtTick = tick;
    }
  }

  private double longest(long tick) {
    double halfLives =
        (double) (tick - longestAtTick) / HALF_LIFE_TIMEOUTS / timing.electionTicks();
    return longestTicks * StrictMath.pow(0.5, halfLives);
  }

  private long outageTicks() {
    return (long) OUTAGE_TIMEOUTS * timing.electionTicks();
  }

  /** Takes ticks in which this node could read no message out of the silence (rule E11). */
  void onHeldUp(long ticks) {
    heldUpTicks += ticks;
  }

  /** Reports how long this node needs for the votes of a quorum. */
  public void onQuorumDelay(long ticks) {
    quorumTicks = ticks;
  }

  /** Returns whether the suspicion of the followed leader begins with this tick. */
  boolean beginsToSuspect(NodeId followed, long tick) {
    long silent = tick - heardTick - heldUpTicks;
    if (isSuspected
        || !followed.equals(leader)
        || tick < firstSuspicionTick
        || silent <= Math.max(timing.suspicionTicks(), QUORUM_DELAYS * quorumTicks)) {
      return false;
    }
    isSuspected = silent > MARGIN * longest(tick) && silent < timing.electionTicks();
    return isSuspected;
  }

  boolean suspects(NodeId node) {
    return isSuspected && node.equals(leader);
  }
}
