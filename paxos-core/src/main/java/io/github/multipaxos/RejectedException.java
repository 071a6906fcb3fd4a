package io.github.multipaxos;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a command was <em>not</em> applied and never will be, or when a read was not run. It
 * is safe to retry, and the {@link #code} says what must change for a retry to succeed.
 */
public final class RejectedException extends PaxosException {
  private static final long serialVersionUID = 2L;

  /** Creates an exception with a message that says what happened and what to do. */
  public RejectedException(String code, String message) {
    this(code, message, null, null);
  }

  /** Creates an exception that also says when to retry. */
  public RejectedException(String code, String message, @Nullable Duration retryAfter) {
    this(code, message, retryAfter, null);
  }

  private RejectedException(
      String code,
      @Nullable String message,
      @Nullable Duration retryAfter,
      @Nullable Throwable cause) {
    super(code, message, retryAfter, cause);
  }

  /** Returns a copy with another code. */
  public RejectedException withCode(String code) {
    return new RejectedException(code, getMessage(), retryAfter().orElse(null), getCause());
  }

  /** Returns a copy whose {@link #getCause} is the failure that led to this one, if any. */
  public RejectedException withCause(@Nullable Throwable cause) {
    return new RejectedException(code(), getMessage(), retryAfter().orElse(null), cause);
  }
}
