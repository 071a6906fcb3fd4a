package io.github.multipaxos.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request is invalid, or the client is not allowed to make it. The request had no
 * effect. Unlike after a {@code RejectedException}, a retry is of no use until the cause has
 * passed.
 */
public class RefusedException extends PaxosException {
  private static final long serialVersionUID = 2L;

  private final boolean isDenied;

  private RefusedException(
      @Nullable String message,
      boolean isDenied,
      String code,
      @Nullable Duration retryAfter,
      @Nullable Throwable cause) {
    super(code, message, retryAfter, cause);
    this.isDenied = isDenied;
  }

  /**
   * Creates an exception with the code {@link ErrorCodes#INVALID}.
   *
   * @param message what the caller is told
   */
  public RefusedException(String message) {
    this(message, false, ErrorCodes.INVALID, null, null);
  }

  /** Creates an exception with the code of a subclass. */
  protected RefusedException(String code, String message) {
    this(message, false, code, null, null);
  }

  /** Returns an exception for a request that no client may make. */
  public static RefusedException invalid(String message) {
    return new RefusedException(message);
  }

  /** Returns an exception for a client that is unknown, or lacks the permission. */
  public static RefusedException denied(String message) {
    return new RefusedException(message, true, ErrorCodes.DENIED, null, null);
  }

  /** Returns true if the client's credentials are the cause, and false if the request is. */
  public boolean isDenied() {
    return isDenied;
  }

  /**
   * Returns a copy with a code. The code of an exception that a validator or a query throws reaches
   * the client.
   *
   * @throws IllegalArgumentException unless the code has 1 to 64 ASCII letters, digits, {@code _},
   *     {@code .} and {@code -}
   */
  public RefusedException withCode(String code) {
    return new RefusedException(
        getMessage(), isDenied, code, retryAfter().orElse(null), getCause());
  }

  /**
   * Returns a copy with which a command, a timer's handler or {@code onSessionEnd} of a {@code
   * TableMachine} asks for a retry. The call is undone. The last two are repeated after the pause,
   * instead of being parked.
   *
   * <p>If a command with an idempotency key throws it, the key is not stored. The caller can then
   * try again with the same key; no client does that by itself. Adding the pause to an existing
   * refusal of such a command, or removing it, therefore needs a command version. Such a refusal is
   * not final for its key: an earlier attempt whose outcome was unknown may still be applied.
   *
   * <p>Anywhere else the pause has no effect. Remote clients never receive it, so give the refusal
   * a {@linkplain #withCode code} by which its caller knows that it may try again.
   *
   * <p>In a cluster that already has data, add this call to a handler under a new command version.
   *
   * @param pause by the replicated clock; it is rounded to at least one millisecond
   * @throws IllegalArgumentException if the pause is not positive
   */
  public RefusedException withRetryAfter(Duration pause) {
    if (pause.isNegative() || pause.isZero()) {
      throw new IllegalArgumentException(
          "withRetryAfter(…) needs a positive pause, but got " + pause);
    }
    return new RefusedException(getMessage(), isDenied, code(), pause, getCause());
  }

  /** Returns an exception for a request that made a validator or a query throw. */
  public static RefusedException causedBy(Throwable thrown) {
    RefusedException invalid =
        invalid(Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()));
    return thrown instanceof RefusedException refused && !refused.code().equals(ErrorCodes.DENIED)
        ? invalid.withCode(refused.code())
        : invalid;
  }

  /** Returns a copy whose {@link #getCause} is the failure that led to this one, if any. */
  public RefusedException withCause(@Nullable Throwable cause) {
    return new RefusedException(getMessage(), isDenied, code(), retryAfter().orElse(null), cause);
  }
}
