package io.github.multipaxos.coordination;

import io.github.multipaxos.Coded;

/** Thrown when an operation needs a lock that is not held, or no longer. Nothing was changed. */
public final class NotHeldException extends IllegalMonitorStateException implements Coded {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message that names the lock. */
  public NotHeldException(String message) {
    super(message);
  }

  /** Returns {@link CoordinationCodes#NOT_HELD}. */
  @Override
  public String code() {
    return CoordinationCodes.NOT_HELD;
  }
}
