package io.github.multipaxos;

/**
 * Why an operation was rejected: see {@link RejectedException}. This enum does not grow. A cause
 * that it lacks has a {@linkplain PaxosException#code code}, and the reason whose advice is safe.
 */
public enum RejectionReason {
  /** Too many operations are in flight, on this node or on the leader. Retry after a pause. */
  OVERLOADED,
  /** The encoded command is larger than {@link PaxosConfig#maxCommandBytes()}. */
  TOO_LARGE,
  /**
   * The operation timed out, for instance because there is no leader. A command fails with this
   * reason only if it is certain that no leader has proposed it.
   */
  DEADLINE,
  /**
   * The log is short of disk space or file descriptors, or a requested snapshot could not be
   * written. No data is lost.
   */
  STORAGE,
  /** The operation must be called on the leader, and this node is not the leader. */
  NOT_LEADING,
  /** The target of a leadership transfer is too far behind. Retry later. */
  TARGET_BEHIND,
  /**
   * A new leader cannot be elected because too few voters respond. Start the missing voters, then
   * retry.
   */
  NO_QUORUM,
  /** The node is a witness, which has no state machine. Use another member. */
  WITNESS,
  /**
   * The membership change was refused; the message says why. Do not repeat the request without
   * reading it. A refusal with a code of its own has this reason if waiting does not cure it.
   */
  MEMBERS_UNCHANGED,
  /** The node was removed from the cluster. Send the operation to a current member. */
  REMOVED,
  /** The session has expired. Open a new one. */
  NO_SESSION,
  /**
   * The call came from inside the state machine or a query, which must not propose or read through
   * the node. Instead, return a result from {@code apply}, and let the code that receives it make
   * the follow-up call.
   */
  INSIDE_STATE_MACHINE,
  /** The node is closing, is closed, or has stopped after a failure. */
  STOPPED
}
