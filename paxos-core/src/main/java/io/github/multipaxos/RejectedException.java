package io.github.multipaxos;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a command was <em>not</em> applied and never will be, or when a read was not run. It
 * is safe to retry; the {@link #reason()} says what to change before that.
 */
public final class RejectedException extends PaxosException {

  private static final long serialVersionUID = 1L;

  /** Why an operation was rejected. */
  public enum Reason {
    /** Too many operations are in flight, on this node or on the leader. Retry after a pause. */
    OVERLOADED,
    /** The encoded command is larger than {@link PaxosConfig#maxCommandBytes()}. */
    TOO_LARGE,
    /**
     * The operation timed out before the command was sent, for instance because there is no leader.
     */
    DEADLINE,
    /**
     * The log is short of disk space or file descriptors, or a requested snapshot could not be
     * written. No data is lost.
     */
    STORAGE,
    /** Only the leader can do this, and the node is not the leader. */
    NOT_LEADING,
    /** The target of a leadership transfer is too far behind. Retry later. */
    TARGET_BEHIND,
    /** Too few voters answer to elect another leader. Start the missing ones, then retry. */
    NO_QUORUM,
    /** The node is a witness, which has no state machine. Use another member. */
    WITNESS,
    /** The members were not changed; the message says why. */
    MEMBERS_UNCHANGED,
    /** The node was removed from the cluster. Use one of the members. */
    REMOVED,
    /** The session has expired. Open a new one. */
    NO_SESSION,
    /**
     * The call came from inside the state machine or a query, which run on every replica. Let the
     * caller of {@code propose} act on the result instead.
     */
    INSIDE_STATE_MACHINE,
    /** The node is closing, is closed, or has stopped after a failure. */
    STOPPED
  }

  private final Reason reason;
  private final @Nullable Duration retryAfter;

  /** Creates an exception with a message that says what happened and what to do. */
  public RejectedException(Reason reason, String message) {
    this(reason, message, null);
  }

  /** Creates an exception that also says when to retry. */
  public RejectedException(Reason reason, String message, @Nullable Duration retryAfter) {
    super(message);
    this.reason = reason;
    this.retryAfter = retryAfter;
  }

  /**
   * Returns how long to wait before a retry; empty unless waiting is expected to resolve the
   * problem. An earlier retry would only add load.
   */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }

  /** Returns why the operation was rejected. */
  public Reason reason() {
    return reason;
  }
}
