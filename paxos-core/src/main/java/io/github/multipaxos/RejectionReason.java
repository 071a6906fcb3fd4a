package io.github.multipaxos;

/**
 * Why an operation was rejected: see {@link RejectedException}. This enum does not grow. A cause
 * that it lacks has a {@linkplain PaxosException#code code}, and the reason whose advice is safe.
 */
public enum RejectionReason {
  /**
   * Too many operations are in flight, in the client, on this node or on the leader. Wait for the
   * time that {@link RejectedException#retryAfter} returns, and retry. If that is empty, retry with
   * back-off.
   */
  OVERLOADED,
  /**
   * The encoded command is larger than {@link PaxosConfig#maxCommandBytes()}, or a remote client's
   * request or its answer exceeds a size limit. Split the command, or ask for less at once.
   */
  TOO_LARGE,
  /**
   * The timeout passed before any leader put the command into the log, or before the read was
   * answered. Retry with back-off. If the error persists, read the message: a majority may be
   * unreachable, the query may be too slow, or this member may lag far behind.
   */
  DEADLINE,
  /**
   * The member lacks disk space or file descriptors, or a requested snapshot could not be written.
   * No data is lost. Use another member, and alert an operator.
   */
  STORAGE,
  /**
   * The operation must be called on the leader, and this node is not the leader. Or a member other
   * than the target of a leadership transfer has taken over. Send the request to the leader.
   */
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
  /**
   * The session has ended, or could not be opened. Retry in a new session, which a client opens by
   * itself.
   */
  NO_SESSION,
  /**
   * The call came from inside the state machine or a query, which must not propose or read through
   * the node. Instead, return a result from {@code apply}, and let the code that receives it make
   * the follow-up call.
   */
  INSIDE_STATE_MACHINE,
  /**
   * The node is closing, is closed, or has stopped after a failure; or the client is closed. Use
   * another member, or a new client.
   */
  STOPPED
}
