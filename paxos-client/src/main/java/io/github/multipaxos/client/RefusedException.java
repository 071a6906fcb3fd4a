package io.github.multipaxos.client;

/**
 * Thrown when a request is invalid, or the client is not allowed to make it. The request had no
 * effect. Unlike after a {@code RejectedException}, a retry is of no use.
 */
public final class RefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isDenied;

  private RefusedException(String message, boolean isDenied) {
    super(message, null, false, false);
    this.isDenied = isDenied;
  }

  /** Returns an exception for a request that no client may make. */
  public static RefusedException invalid(String message) {
    return new RefusedException(message, false);
  }

  /** Returns an exception for a client that is unknown, or lacks the permission. */
  public static RefusedException denied(String message) {
    return new RefusedException(message, true);
  }

  /** Returns true if the client's credentials are the cause, and false if the request is. */
  public boolean isDenied() {
    return isDenied;
  }
}
