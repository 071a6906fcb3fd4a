package io.github.multipaxos.node.observe;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures in time how far the state machine is behind the cluster. Slots say nothing about that:
 * one may hold a few bytes or a megabyte, and the line or the state machine may be slow.
 *
 * <p>The node was up to date at a tick if it then knew a leader, and has since applied every slot
 * that it then knew to be chosen. A node that starts, or that was cut off, therefore lags until it
 * has caught up once. The protocol thread observes; any thread may ask.
 *
 * <p>After a start, the node has to come within half of the tolerance. Otherwise it would become
 * ready at the very limit, and the next burst of commands would end that again.
 */
final class ApplyLag {

  private record Observation(long tick, long knownThrough) {}

  /** The load may keep a node from coming closer, so it tries only for so many tolerances. */
  private static final int PATIENCE = 10;

  /** The observations within the tolerance that the state machine has not reached, oldest first. */
  private final Deque<Observation> unreached = new ArrayDeque<>();

  private boolean wasUpToDate;
  private long firstReachedTick = Long.MAX_VALUE;
  private long upToDateTick;
  private long behindTicks;
  private volatile long ticks = 1;

  /**
   * Notes the progress at a tick.
   *
   * @param toleranceTicks the longest lag that counts as none
   */
  void observe(
      long tick, boolean hasLeader, long knownThrough, long appliedThrough, long toleranceTicks) {
    if (hasLeader) {
      unreached.add(new Observation(tick, knownThrough));
    }
    while (!unreached.isEmpty()) {
      Observation oldest = unreached.element();
      if (oldest.knownThrough() <= appliedThrough) {
        firstReachedTick = Math.min(firstReachedTick, tick);
        wasUpToDate |=
            tick - oldest.tick() <= toleranceTicks / 2
                || tick - firstReachedTick >= PATIENCE * toleranceTicks;
        upToDateTick = oldest.tick();
      } else if (tick - oldest.tick() <= toleranceTicks) {
        break;
      }
      unreached.remove();
    }
    behindTicks = tick - upToDateTick;
    ticks = wasUpToDate && behindTicks <= toleranceTicks ? 0 : Math.max(1, behindTicks);
  }

  /** Returns {@link #ticks} without any tolerance. Called by the protocol thread. */
  long behindTicks() {
    return behindTicks;
  }

  /** Returns whether the node has ever been up to date. Called by the protocol thread. */
  boolean wasUpToDate() {
    return wasUpToDate;
  }

  /** Returns for how many ticks the node has not been up to date; 0 within the tolerance. */
  long ticks() {
    return ticks;
  }
}
