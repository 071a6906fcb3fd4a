package io.github.multipaxos;

/**
 * Thrown when the library cannot tell whether a command was applied: it may have been applied, it
 * may still be applied, or it may be lost.
 *
 * <p>If applying the command twice would do harm, check the outcome before you retry, for instance
 * by a {@link Consistency#LINEARIZABLE} read of something that the command changes, or use a
 * {@linkplain io.github.multipaxos.session.client.Session session}.
 */
public final class OutcomeUnknownException extends PaxosException {

  private static final long serialVersionUID = 1L;

  /** Why the outcome is unknown. */
  public enum Reason {
    /** The operation timed out after the command had been proposed or forwarded to the leader. */
    DEADLINE,
    /** The leader that had received the command was replaced, and the new leader is overloaded. */
    LEADER_CHANGED,
    /**
     * The command was applied, but its result is not available: this node caught up from a
     * snapshot, which does not contain results, or the session no longer caches the result.
     */
    RESULT_LOST,
    /**
     * A membership change may or may not take effect: since the request, the membership or the
     * leader has changed, a newer request has superseded it, or no leader was found.
     */
    MEMBERS_CHANGED,
    /** An earlier attempt may have been applied, and the session that recorded it has expired. */
    NO_SESSION,
    /** This node was closed or failed while the command was in flight. */
    STOPPED
  }

  private final Reason reason;

  /** Creates an exception with a message that says what happened. */
  public OutcomeUnknownException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns why the outcome is unknown. */
  public Reason reason() {
    return reason;
  }
}
