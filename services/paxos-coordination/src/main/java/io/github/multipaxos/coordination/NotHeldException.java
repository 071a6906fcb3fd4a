package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;

/** Thrown when a write needs a lock that is not held, or no longer. Nothing was changed. */
public final class NotHeldException extends RefusedException {
  private static final long serialVersionUID = 2L;

  /** Creates an exception with a message that names the lock, and the code {@code NOT_HELD}. */
  public NotHeldException(String message) {
    super(ErrorCodes.NOT_HELD, message);
  }
}
