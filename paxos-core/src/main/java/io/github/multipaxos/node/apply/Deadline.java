package io.github.multipaxos.node.apply;

import io.github.multipaxos.Timers;

/**
 * The next deadline of a state machine, as of the last applied slot.
 *
 * @param dueMillis the deadline by the replicated clock, or {@link Timers#NONE}
 * @param appliedMillis the replicated clock of that slot
 * @param appliedNanos this node's monotonic clock when it applied that slot
 */
public record Deadline(long dueMillis, long appliedMillis, long appliedNanos) {

  public static final Deadline NONE = new Deadline(Timers.NONE, 0, 0);

  public boolean exists() {
    return dueMillis != Timers.NONE;
  }

  /**
   * Returns whether a batch that the leader stamps now would reach the deadline (rule T2).
   *
   * @param quorumMillis the time that the wall clocks of a quorum have reached
   */
  public boolean isDue(long nowNanos, long quorumMillis) {
    long elapsedMillis = (nowNanos - appliedNanos) / 1_000_000;
    return dueMillis <= Math.max(quorumMillis, appliedMillis + elapsedMillis * 99 / 100);
  }
}
