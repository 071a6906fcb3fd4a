package io.github.multipaxos;

/**
 * Why the outcome of an operation is unknown: see {@link OutcomeUnknownException}. This enum does
 * not grow. A cause that it lacks has a {@linkplain PaxosException#code code}, and the reason
 * {@link #DEADLINE}, which promises nothing.
 */
public enum UnknownOutcomeReason {
  /** The operation timed out after the command had been proposed or forwarded to the leader. */
  DEADLINE,
  /**
   * The leader that had received the command was replaced, and the new leader rejected the retry
   * because it is overloaded. The first attempt may still be chosen.
   */
  LEADER_CHANGED,
  /**
   * The command was applied, but its result is not available: this node caught up from a snapshot,
   * which does not contain results, or the session no longer caches the result.
   */
  RESULT_LOST,
  /**
   * The outcome of a membership change is unknown. While the request was pending, the membership or
   * the leader changed, a newer request superseded it, or no leader could be found.
   */
  MEMBERS_CHANGED,
  /**
   * The session has expired, so the cluster can no longer tell whether an earlier attempt of the
   * command was applied.
   */
  NO_SESSION,
  /**
   * This node failed, was closed or was removed from the cluster while the command was in flight.
   */
  STOPPED
}
