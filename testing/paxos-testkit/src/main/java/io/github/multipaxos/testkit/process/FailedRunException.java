package io.github.multipaxos.testkit.process;

import java.io.IOException;

/** Thrown if a measurement fails. The message contains the reason. */
public final class FailedRunException extends IOException {

  private static final long serialVersionUID = 1;

  public FailedRunException(String message) {
    super(message);
  }
}
