package io.github.multipaxos.node.group;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a slow leader hands over, and when a former leader may lead again. A handover that
 * did not help makes the next one with the same aim wait four times as long (rule E14). Every
 * member runs this timer for whoever leads, so a new leader knows what has been tried. Times are in
 * units of a second by default. Not thread-safe.
 */
final class HandoverTimer {

  /** One pause stays in the mean for five units, and must neither warn nor move leadership. */
  private static final int WARNING_UNITS = 7;

  // The waits while every handover has helped: of a slow leader, of a member that was replaced as
  // one, and, in election timeouts, of a preferred member that was replaced for another reason.
  private static final int SLOW_WAIT_UNITS = 10;
  private static final int RETURN_WAIT_UNITS = 40;
  private static final int RETURN_WAIT_TIMEOUTS = 3;

  private static final int MAX_WAIT_UNITS = 2560;

  /** Replacing a slow leader has helped if no leader is slow for so long. */
  private static final int QUICK_TRIAL_UNITS = 60;

  /** A return has helped if it lasts so long. Such returns make at most six moves in an hour. */
  private static final int RETURN_TRIAL_UNITS = 1200;

  private static final int MEMORY_UNITS = 3600;

  /** The aim of replacing a slow leader. Every other aim is the member that should lead. */
  private static final NodeId ANY_QUICK = NodeId.NOBODY;

  private record Handover(NodeId aim, long nanos, boolean wasOfReplay) {
    Handover(NodeId aim, long nanos) {
      this(aim, nanos, /* wasOfReplay= */ false);
    }
  }

  /** The wait of a former leader, which begins anew if that member is slow meanwhile. */
  private record Rest(long sinceNanos, boolean wasSlow) {}

  private final long unitNanos;
  private final long electionNanos;
  private final ToIntFunction<NodeId> priority;
  private final List<Handover> futile = new ArrayList<>();

  /** A rest that is over stays here, so that the member's next term is known to be a return. */
  private final Map<NodeId, Rest> rests = new HashMap<>();

  /** The last handover, until it turns out not to have helped. */
  private @Nullable Handover onTrial;

  private NodeId leader = NodeId.NOBODY;
  private long slowNanos;
  private boolean wasSlow;

  /** Whether the leader is slow because it replays its log. */
  private boolean replays;

  /** Whether a handover is counted already that may still be under way. */
  private boolean isCounted;

  private long now;

  HandoverTimer(long unitNanos, long electionNanos, ToIntFunction<NodeId> priority) {
    this.unitNanos = unitNanos;
    this.electionNanos = electionNanos;
    this.priority = priority;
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
      if (!isCounted && !leader.equals(NodeId.NOBODY)) {
        onReplacedBy(current);
      }
      leader = current;
      slowNanos = 0;
      rests.remove(current);
    } else {
      slowNanos = Math.max(0, Math.min(slowNanos + (isSlow ? passed : -passed), slowWaitNanos()));
    }
    wasSlow = slowNanos > 0 && isSlow;
    isCounted &= slowNanos > 0 && !hasLasted();
    if (hasLasted()) {
      onMissed(ANY_QUICK);
    }
    replays = false;
    futile.removeIf(it -> now - it.nanos > MEMORY_UNITS * unitNanos);
    rests.replaceAll(
        (member, rest) ->
            (slow.contains(member) && isResting(member)) ? new Rest(now, rest.wasSlow) : rest);
    rests.values().removeIf(it -> now - it.sinceNanos > MEMORY_UNITS * unitNanos);
  }

  /**
   * Notes that the leader is slow because it replays its log. It may just have restarted, and no
   * longer lead, so its replacement counts as that of a slow leader only once this has lasted.
   */
  void onLeaderReplays() {
    replays = true;
    wasSlow = false;
  }

  private void onReplacedBy(NodeId next) {
    if (wasSlow || hasLasted()) { // rule E6 hands over long before a warning
      onHandover();
      return;
    }
    if (outranks(leader, next) && onMissed(leader)) {
      restPreferred(leader);
    }
    if (outranks(next, leader) || rests.containsKey(next)) { // rules E8 and G4
      onTrial = new Handover(next, now);
    }
  }

  /** Returns whether the leader has been slow for longer than one pause can explain. */
  boolean hasLasted() {
    return slowNanos >= WARNING_UNITS * unitNanos;
  }

  /** Returns whether the leader has been slow for long enough to hand over. */
  boolean isDue() {
    return slowNanos >= slowWaitNanos();
  }

  /** Notes that a slow leader hands over. If that fails, it stays slow, so it has not helped. */
  void onHandover() {
    onMissed(ANY_QUICK);
    onMissed(leader);
    onTrial = new Handover(ANY_QUICK, now, replays);
    rests.put(leader, new Rest(now, /* wasSlow= */ true));
    slowNanos = 0;
    isCounted = true;
  }

  /** Notes that the target of the leader's transfer has not taken over. */
  void onNotTakenOver(NodeId target) {
    if (outranks(target, leader)) {
      futile.add(new Handover(target, now));
      restPreferred(target);
    }
  }

  /** Returns the members that have had to give way, and have not been quick for a wait since. */
  Set<NodeId> replaced() {
    Set<NodeId> resting = new TreeSet<>(rests.keySet());
    resting.removeIf(it -> !isResting(it));
    return resting;
  }

  /** Returns whether a member was replaced as a slow leader, and not for another reason. */
  boolean wasSlow(NodeId member) {
    Rest rest = rests.get(member);
    return rest != null && rest.wasSlow;
  }

  /** Notes that an aim is not met. Returns whether that makes the last handover futile. */
  private boolean onMissed(NodeId aim) {
    long trialNanos = (aim.equals(ANY_QUICK) ? QUICK_TRIAL_UNITS : RETURN_TRIAL_UNITS) * unitNanos;
    if (onTrial == null || !onTrial.aim.equals(aim) || now - onTrial.nanos > trialNanos) {
      return false;
    } else if (onTrial.wasOfReplay && !replays) {
      return false; // It has helped, and the successor has a fault of its own.
    }
    futile.add(new Handover(aim, now, onTrial.wasOfReplay));
    onTrial = null;
    return true;
  }

  private void restPreferred(NodeId member) {
    rests.put(member, new Rest(now, /* wasSlow= */ false));
  }

  private boolean isResting(NodeId member) {
    Rest rest = rests.get(member);
    long first =
        wasSlow(member) ? RETURN_WAIT_UNITS * unitNanos : RETURN_WAIT_TIMEOUTS * electionNanos;
    return rest != null && now - rest.sinceNanos < waitNanos(member, first);
  }

  private boolean outranks(NodeId one, NodeId other) {
    return priority.applyAsInt(one) > priority.applyAsInt(other);
  }

  private long slowWaitNanos() {
    return waitNanos(ANY_QUICK, SLOW_WAIT_UNITS * unitNanos);
  }

  private long waitNanos(NodeId aim, long firstNanos) {
    long wait = firstNanos;
    for (Handover handover : futile) {
      // A leader that replays serves nobody, so it does not wait for what has failed with delays.
      boolean isOther = aim.equals(ANY_QUICK) && replays && !handover.wasOfReplay;
      if (handover.aim.equals(aim) && !isOther) {
        wait = Math.min(4 * wait, MAX_WAIT_UNITS * unitNanos);
      }
    }
    return wait;
  }
}
