package io.github.multipaxos.coordination;

/** Thrown when an operation needs a lock that is not held, or no longer. Nothing was changed. */
public final class NotHeldException extends IllegalMonitorStateException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message that names the lock. */
  public NotHeldException(String message) {
    super(message);
  }
}
