package io.github.multipaxos.transport.netty.tls;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when certificate files cannot be used. The message names the file and the problem. */
public final class InvalidCredentialsException extends IOException {

  private static final long serialVersionUID = 1;

  /** Creates an exception whose message names the file and the next step. */
  public InvalidCredentialsException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
