package io.github.multipaxos.protocol.election;

import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.SortedSet;

/**
 * Decides when a leader that lacks direct network links to a quorum must yield to a
 * better-connected member (rule E7). Such a leader can commit only by relaying messages through
 * other members, which may be slow or lossy.
 */
final class LeaderPlacement {

  /**
   * How long a leader may lack direct links to a quorum before it transfers leadership, in election
   * timeouts.
   */
  private static final int TRANSFER_TIMEOUTS = 2;

  /**
   * How long a leader may lack direct links to a quorum before it steps down, in election timeouts.
   * Stepping down is the fallback: a leadership transfer must first commit the entries in flight,
   * and an isolated leader may be unable to do so.
   */
  private static final int STEP_DOWN_TIMEOUTS = 6;

  private final NodeId self;
  private final int electionTicks;
  private SortedSet<NodeId> isolated = SortedSets.empty();
  private Event.SlowMembers slow = Event.SlowMembers.NONE;
  private long sinceTick;
  private boolean hasTransferred;

  LeaderPlacement(ProtocolConfig config) {
    this.self = config.self();
    this.electionTicks = config.timing().electionTicks();
  }

  /** Sets the members that lack direct links to a quorum. */
  void onLinks(SortedSet<NodeId> isolated, long tick) {
    if (!isIsolated()) {
      restart(tick);
    }
    this.isolated = isolated;
  }

  /**
   * Resets the isolation timer when this node becomes the leader. Returns the members that lack
   * direct links to a quorum.
   */
  SortedSet<NodeId> onElected(long tick) {
    restart(tick);
    return isolated;
  }

  private void restart(long tick) {
    sinceTick = tick;
    hasTransferred = false;
  }

  /** Returns the members that should not lead, because they lack direct links to a quorum. */
  SortedSet<NodeId> isolated() {
    return isolated;
  }

  /** Returns whether this node should not lead, because it lacks direct links to a quorum. */
  boolean isIsolated() {
    return isolated.contains(self);
  }

  void onSlowMembers(Event.SlowMembers slow) {
    this.slow = slow;
  }

  /** Returns the members that would be slow leaders (rule E13). */
  Event.SlowMembers slow() {
    return slow;
  }

  /** Returns whether this node lets the better placed members campaign first (rule E3). */
  boolean campaignsLast() {
    return isIsolated() || slow.last().contains(self);
  }

  /**
   * Returns whether this leader has lacked direct links to a quorum for so long that it should
   * transfer leadership. Returns true at most once per period of isolation; a re-election starts a
   * new period.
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
