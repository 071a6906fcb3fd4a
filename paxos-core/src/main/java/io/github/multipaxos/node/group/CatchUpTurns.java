package io.github.multipaxos.node.group;

import io.github.multipaxos.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which members may pace the writers because they have started (rule C11). A member gets
 * one such <i>turn</i> in an hour, of five minutes at most, so that neither a crash loop nor a slow
 * machine can slow the cluster for good. Every member keeps this record, so it outlives leaders.
 * Times are in units of a second by default.
 */
final class CatchUpTurns {

  private static final int UNITS_BETWEEN_TURNS = 3600;
  private static final int UNITS_OF_A_TURN = 300;

  /**
   * A member that was far behind before its restart, and is still too slow, would only fall behind
   * again. It gets no more time than a cold process needs to show its speed.
   */
  private static final int UNITS_OF_A_SHORT_TURN = 75;

  private static final int UNITS_FAR_BEHIND = 5;

  /**
   * A member of a slower release would fall behind again at once. Its turn goes on for this time
   * after it has caught up, so that a rollout sees it ready and restarts the next member.
   */
  private static final int UNITS_AFTER_CATCHING_UP = 60;

  /** The turn of one process, which was last seen catching up at {@code laggedNanos}. */
  private record Turn(long bootId, long beganNanos, long laggedNanos) {}

  private final long unitNanos;
  private final Map<NodeId, Turn> turns = new HashMap<>();
  private final Map<NodeId, Long> wantedSinceNanos = new HashMap<>();

  /** The members that were far behind when they were last heard outside a start. */
  private final Set<NodeId> leftBehind = new HashSet<>();

  CatchUpTurns(long unitNanos) {
    this.unitNanos = unitNanos;
  }

  /**
   * Returns whether a member paces now, and begins its turn if it may have one. Called for each
   * member at each reading.
   *
   * @param isWanted whether pacing would help the member, at a cost that is acceptable
   * @param isTooSlow whether it applies clearly fewer commands than the writers want
   */
  boolean paces(NodeId member, ApplyRate its, boolean isWanted, boolean isTooSlow, long now) {
    boolean isStarting = !its.progress().hasCaughtUp();
    if (!isStarting && its.progress().behindNanos() > UNITS_FAR_BEHIND * unitNanos) {
      leftBehind.add(member);
    } else if (!isStarting) {
      leftBehind.remove(member);
    }
    Turn turn = turns.get(member);
    if (turn != null && turn.bootId == its.bootId()) {
      if (isStarting) {
        turns.put(member, new Turn(turn.bootId, turn.beganNanos, now));
      }
      return isWanted
          && !isOver(member, its, isTooSlow, now)
          && (isStarting || now - turn.laggedNanos < UNITS_AFTER_CATCHING_UP * unitNanos);
    }
    if (!isStarting || !isWanted || isTooEarly(member, its, now)) {
      wantedSinceNanos.remove(member);
      return false;
    }
    // The mean of a load that has just begun is still rising, and may soon rule the member out.
    if (now - wantedSinceNanos.computeIfAbsent(member, any -> now) < unitNanos) {
      return false;
    }
    wantedSinceNanos.remove(member);
    turns.put(member, new Turn(its.bootId(), now, now));
    return true;
  }

  /** Returns whether a member starts, and an earlier process of it has had this hour's turn. */
  boolean isTooEarly(NodeId member, ApplyRate its, long now) {
    Turn turn = turns.get(member);
    return !its.progress().hasCaughtUp()
        && turn != null
        && turn.bootId != its.bootId()
        && now - turn.beganNanos < UNITS_BETWEEN_TURNS * unitNanos;
  }

  /** Returns whether this process of a member has had a turn, whose time has run out. */
  boolean isOver(NodeId member, ApplyRate its, boolean isTooSlow, long now) {
    Turn turn = turns.get(member);
    int units = isTooSlow && leftBehind.contains(member) ? UNITS_OF_A_SHORT_TURN : UNITS_OF_A_TURN;
    return turn != null
        && turn.bootId == its.bootId()
        && now - turn.beganNanos >= units * unitNanos;
  }

  /** Forgets the nodes that are members no more. */
  void retain(Set<NodeId> members) {
    turns.keySet().retainAll(members);
    wantedSinceNanos.keySet().retainAll(members);
    leftBehind.retainAll(members);
  }
}
