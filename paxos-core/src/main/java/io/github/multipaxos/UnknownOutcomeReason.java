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
   * The command has run, but its result is not available: the result is too large to send, this
   * node caught up from a snapshot, or the session no longer caches the result. Do not retry. Read
   * the state, because the lost result may have been a refusal. With the code {@code KEY_USED},
   * only an earlier command with the same idempotency key has run.
   */
  RESULT_LOST,
  /**
   * A change of the members may or may not be complete. While the request was pending, the
   * membership or the leader changed, a newer request superseded it, or no leader could be found.
   * Check the members with {@code paxos members}.
   */
  MEMBERS_CHANGED,
  /**
   * The session has expired, so the cluster can no longer tell whether an earlier attempt of the
   * command was applied. A new session cannot recognize a retry as a duplicate.
   */
  NO_SESSION,
  /**
   * This node failed, was closed or was removed from the cluster, or the client was closed, while
   * the command was in flight.
   */
  STOPPED
}
