package io.github.multipaxos.transport.netty.wire;

import java.io.IOException;

/**
 * Thrown when received bytes are not valid in this protocol. The connection is then closed, because
 * nothing that follows on it can be trusted.
 */
public final class MalformedFrameException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception that says what was received and what was expected. */
  public MalformedFrameException(String message) {
    super(message);
  }

  /** Creates an exception with an underlying cause. */
  public MalformedFrameException(String message, Throwable cause) {
    super(message, cause);
  }
}
