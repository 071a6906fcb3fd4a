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

  private final UnknownOutcomeReason reason;

  /** Creates an exception with a message that says what happened. */
  public OutcomeUnknownException(UnknownOutcomeReason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns why the outcome is unknown. */
  public UnknownOutcomeReason reason() {
    return reason;
  }
}
