package io.github.multipaxos;

/**
 * A position in the replicated log together with the replicated clock. Equal on all replicas for
 * the same command.
 *
 * @param slot the slot that was applied last, counted from 1; the commands of one batch share a
 *     slot
 * @param timeMillis the replicated clock, in milliseconds since the Unix epoch. It follows the wall
 *     clocks of a majority of the nodes and never goes back. Under a stable leader, it advances at
 *     no less than 99 % of the rate of real time. The clock advances only when commands are
 *     applied.
 * @param commandVersion the version of commands that all replicas support, from 1; see {@link
 *     StateMachine#newestCommandVersion}
 */
public record Moment(long slot, long timeMillis, int commandVersion) {
  /** Creates a moment with command version 1. */
  public Moment(long slot, long timeMillis) {
    this(slot, timeMillis, 1);
  }
}
