package io.github.multipaxos.node.group;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a slow leader hands over, and when it may lead again (rule E13). Every member runs
 * this timer for whoever leads, so a new leader knows how often leadership has moved. Times are in
 * units of a second by default. Not thread-safe.
 */
final class HandoverTimer {

  /** One pause stays in the mean for five units, and must neither warn nor move leadership. */
  private static final int WARNING_UNITS = 7;

  private static final int FIRST_WAIT_UNITS = 10;

  /** For so long, a handover makes the wait four times as long. */
  private static final int MEMORY_UNITS = 3600;

  private static final int MAX_RAISES = 4;

  private final long unitNanos;
  private final Deque<Long> handovers = new ArrayDeque<>();

  /** When each member that has had to hand over was last slow. */
  private final Map<NodeId, Long> replaced = new HashMap<>();

  private NodeId leader = NodeId.NOBODY;
  private long slowNanos;
  private boolean wasSlow;

  /** Whether a handover is counted already that may still be under way. */
  private boolean isCounted;

  private long now;

  HandoverTimer(long unitNanos) {
    this.unitNanos = unitNanos;
  }

  /**
   * Advances the time. It counts up while the leader is slow, and down while it is not, so that a
   * mean that wavers around the limit does not restart the wait.
   *
   * @param current the leader, or the last one while there is none
   * @param isSlow whether another member outdoes that leader
   * @param slow all members that are slow
   */
  void advance(long nanos, NodeId current, boolean isSlow, Set<NodeId> slow) {
    // This node does not know what happened during a pause of its own.
    long passed = Math.max(0, Math.min(nanos - now, unitNanos));
    now = nanos;
    if (!current.equals(leader)) {
      if ((wasSlow || hasLasted()) && !isCounted) { // rule E6 hands over long before a warning
        onHandover();
      }
      leader = current;
      slowNanos = 0;
      replaced.remove(current);
    } else {
      slowNanos = Math.max(0, Math.min(slowNanos + (isSlow ? passed : -passed), waitNanos()));
    }
    wasSlow = slowNanos > 0 && isSlow;
    isCounted &= slowNanos > 0 && !hasLasted();
    while (!handovers.isEmpty() && now - handovers.element() > MEMORY_UNITS * unitNanos) {
      handovers.remove();
    }
    replaced.replaceAll((member, slowAt) -> slow.contains(member) ? now : slowAt);
    replaced.values().removeIf(slowAt -> now - slowAt >= waitNanos());
  }

  /** Returns whether the leader has been slow for longer than one pause can explain. */
  boolean hasLasted() {
    return slowNanos >= WARNING_UNITS * unitNanos;
  }

  /** Returns whether the leader has been slow for long enough to hand over. */
  boolean isDue() {
    return slowNanos >= waitNanos();
  }

  /** Counts a handover. One that fails counts too, because it has held up the commands as well. */
  void onHandover() {
    handovers.add(now);
    replaced.put(leader, now);
    slowNanos = 0;
    isCounted = true;
  }

  /** Returns the members that have had to hand over, and have not been quick for a wait since. */
  Set<NodeId> replaced() {
    return replaced.keySet();
  }

  private long waitNanos() {
    return (FIRST_WAIT_UNITS * unitNanos) << (2 * Math.min(handovers.size(), MAX_RAISES));
  }
}
