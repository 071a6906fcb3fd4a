package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.model.NodeId;
import java.util.SortedSet;

/**
 * Decides when a leader must give up its leadership because it has no links with a quorum, although
 * another member has (rule E7). Every decree then needs a relay, which may be slow or lose
 * messages.
 */
final class LeaderPlacement {

  /**
   * How long a leader may lack links with a quorum before it transfers leadership, in election
   * timeouts.
   */
  private static final int TRANSFER_TIMEOUTS = 2;

  /**
   * How long a leader may lack links with a quorum before it steps down, in election timeouts. This
   * is needed because a transfer cannot complete while the decrees in flight cannot be chosen.
   */
  private static final int STEP_DOWN_TIMEOUTS = 6;

  private final NodeId self;
  private final int electionTicks;
  private SortedSet<NodeId> isolated = SortedSets.empty();
  private long sinceTick;
  private boolean hasTransferred;

  LeaderPlacement(ProtocolConfig config) {
    this.self = config.self();
    this.electionTicks = config.timing().electionTicks();
  }

  /** Sets which members have no links with a quorum. */
  void onLinks(SortedSet<NodeId> isolated, long tick) {
    if (!isIsolated()) {
      restart(tick);
    }
    this.isolated = isolated;
  }

  /**
   * Resets the isolation timer when this node becomes the leader. Returns the members that should
   * not lead.
   */
  SortedSet<NodeId> onElected(long tick) {
    restart(tick);
    return isolated;
  }

  private void restart(long tick) {
    sinceTick = tick;
    hasTransferred = false;
  }

  /** Returns the members that should not lead. */
  SortedSet<NodeId> isolated() {
    return isolated;
  }

  /** Returns whether this node should not lead, because it lacks links with a quorum. */
  boolean isIsolated() {
    return isolated.contains(self);
  }

  /**
   * Returns whether leadership should be transferred now; true only once per period of isolation.
   */
  boolean shouldTransfer(long tick) {
    boolean should = !hasTransferred && isIsolatedFor(TRANSFER_TIMEOUTS, tick);
    hasTransferred |= should;
    return should;
  }

  boolean shouldStepDown(long tick) {
    return isIsolatedFor(STEP_DOWN_TIMEOUTS, tick);
  }

  private boolean isIsolatedFor(int timeouts, long tick) {
    return isIsolated() && tick - sinceTick >= (long) timeouts * electionTicks;
  }
}
