package io.github.multipaxos;

/**
 * A position in the replicated log together with the replicated clock. All replicas see the same
 * values when they apply the same command.
 *
 * @param slot the slot of the command being applied or, in a query, the last applied slot. Slots
 *     start at 1; the commands of one batch share a slot
 * @param timeMillis the replicated clock, in milliseconds since the Unix epoch. It follows the wall
 *     clocks of a majority of the nodes and never goes back. It is updated only when commands are
 *     applied. While the leader stays the same, the replicated clock advances from one batch to the
 *     next by at least 99 % of the elapsed time, even if the wall clocks are set back.
 * @param commandVersion the cluster's active command version at this slot, starting at 1; see
 *     {@link StateMachine#newestCommandVersion}
 */
public record Moment(long slot, long timeMillis, int commandVersion) {
  /** Creates an instance with command version 1. */
  public Moment(long slot, long timeMillis) {
    this(slot, timeMillis, 1);
  }
}
