package io.github.multipaxos;

import io.github.multipaxos.failure.Codes;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request. It is of one of three classes:
 *
 * <ul>
 *   <li>After a {@link RejectedException}, the cluster has not taken the request, and a retry is
 *       safe.
 *   <li>After a {@code RefusedException} of paxos-client, the request itself was found wrong, and
 *       has had no effect.
 *   <li>After an {@link OutcomeUnknownException}, the command may have been applied.
 * </ul>
 *
 * <p>An operation that returns a future reports every failure of its request through that future.
 * If the function that you pass to {@code read} throws an exception, the future fails with that
 * one. A backup fails with the {@code IOException} of its file. Only a mistake in the call itself,
 * such as a null timeout or an impossible change of the members, is thrown at once.
 */
public abstract class PaxosException extends RuntimeException {
  private static final long serialVersionUID = 2L;

  private final String code;
  private final @Nullable Duration retryAfter;

  /**
   * Creates an exception without a stack trace, because thousands of operations may fail at once.
   *
   * @throws IllegalArgumentException unless the code has 1 to 64 ASCII letters, digits, {@code _},
   *     {@code .} and {@code -}
   */
  protected PaxosException(
      String code,
      @Nullable String message,
      @Nullable Duration retryAfter,
      @Nullable Throwable cause) {
    super(message, cause, false, false);
    this.code = Codes.checked(code);
    this.retryAfter = retryAfter;
  }

  /** Returns what happened: one of the {@link ErrorCodes}, or a code of the application. */
  public final String code() {
    return code;
  }

  /** Returns whether the command may have been applied, or may still be. */
  public final boolean mayBeApplied() {
    return this instanceof OutcomeUnknownException;
  }

  /**
   * Returns how long to wait before a retry; empty unless waiting is expected to resolve the
   * problem. An earlier retry would only add load.
   */
  public final Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }
}
