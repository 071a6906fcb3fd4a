package io.github.multipaxos;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the library cannot tell whether a command was applied: it may have been applied, it
 * may still be applied, or it may be lost.
 *
 * <p>If applying the command twice would do harm, send it through a client, or give it an id by
 * which the state machine recognizes a repetition. A read cannot make a retry safe, because the
 * first attempt may be applied after that read.
 *
 * <p>If the library has repeated a command after an unknown outcome, and that retry was rejected,
 * the outcome is still unknown. The code can then be that of the rejection.
 */
public final class OutcomeUnknownException extends PaxosException {
  private static final long serialVersionUID = 2L;

  /** Creates an exception with a message that says what happened. */
  public OutcomeUnknownException(String code, String message) {
    this(code, message, null);
  }

  private OutcomeUnknownException(
      String code, @Nullable String message, @Nullable Throwable cause) {
    super(code, message, null, cause);
  }

  /** Returns a copy whose {@link #getCause} is the failure that led to this one, if any. */
  public OutcomeUnknownException withCause(@Nullable Throwable cause) {
    return new OutcomeUnknownException(code(), getMessage(), cause);
  }
}
