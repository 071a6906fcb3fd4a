package io.github.multipaxos.client;

import io.github.multipaxos.Coded;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request is invalid, or the client is not allowed to make it. The request had no
 * effect. Unlike after a {@code RejectedException}, a retry is of no use.
 */
public final class RefusedException extends RuntimeException implements Coded {

  private static final long serialVersionUID = 1L;

  private final boolean isDenied;

  /** Null for the default, as in instances that earlier releases serialized. */
  private final @Nullable String code;

  private RefusedException(@Nullable String message, boolean isDenied, @Nullable String code) {
    super(message, null, false, false);
    this.isDenied = isDenied;
    this.code = defaultCode(isDenied).equals(code) ? null : code;
  }

  /**
   * Creates an exception with the code {@link ClientCodes#INVALID}.
   *
   * @param message what the caller is told
   * @since 0.1.0
   */
  public RefusedException(String message) {
    this(message, false, null);
  }

  /** Returns an exception for a request that no client may make. */
  public static RefusedException invalid(String message) {
    return new RefusedException(message, false, null);
  }

  /** Returns an exception for a client that is unknown, or lacks the permission. */
  public static RefusedException denied(String message) {
    return new RefusedException(message, true, null);
  }

  /** Returns true if the client's credentials are the cause, and false if the request is. */
  public boolean isDenied() {
    return isDenied;
  }

  /**
   * Returns what happened; by default {@link ClientCodes#DENIED} or {@link ClientCodes#INVALID}.
   */
  @Override
  public String code() {
    return code != null ? code : defaultCode(isDenied);
  }

  private static String defaultCode(boolean isDenied) {
    return isDenied ? ClientCodes.DENIED : ClientCodes.INVALID;
  }

  /**
   * Returns a copy with a code. The code of an exception that a validator or a query throws reaches
   * the client.
   *
   * @throws IllegalArgumentException if the code lacks the {@linkplain Coded#FORM form}
   */
  public RefusedException withCode(String code) {
    return new RefusedException(getMessage(), isDenied, Coded.checked(code));
  }

  /** Returns an exception for a request that made a validator or a query throw. */
  public static RefusedException causedBy(Throwable thrown) {
    RefusedException invalid =
        invalid(Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()));
    return thrown instanceof RefusedException refused && refused.code != null
        ? invalid.withCode(refused.code)
        : invalid;
  }
}
