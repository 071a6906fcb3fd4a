package io.github.multipaxos;

/**
 * A position in the replicated log together with the replicated clock. Equal on all replicas for
 * the same command.
 *
 * @param slot the slot of the command being applied or, in a query, the last applied slot. Slots
 *     start at 1; the commands of one batch share a slot
 * @param timeMillis the replicated clock, in milliseconds since the Unix epoch. It follows the wall
 *     clocks of a majority of the nodes and never goes back. It is updated only when commands are
 *     applied. Under a stable leader, it advances by at least 99 % of the real time that has
 *     elapsed.
 * @param commandVersion the cluster's active command version at this slot, starting at 1; see
 *     {@link StateMachine#newestCommandVersion}
 */
public record Moment(long slot, long timeMillis, int commandVersion) {
  /** Creates a moment with command version 1. */
  public Moment(long slot, long timeMillis) {
    this(slot, timeMillis, 1);
  }
}
