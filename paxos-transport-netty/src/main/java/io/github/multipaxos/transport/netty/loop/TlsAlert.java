package io.github.multipaxos.transport.netty.loop;

import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Recognizes that the other end has aborted a TLS handshake. The JDK has no type for that, so this
 * reads a foreign text. The connection is closed in any case: the answer selects only how the
 * failure is reported.
 */
public final class TlsAlert {

  private static final String RECEIVED = "Received fatal alert: ";

  private TlsAlert() {}

  /** Returns the name of the alert that the other end has sent, if that is the failure. */
  public static Optional<String> receivedIn(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    int at = message.indexOf(RECEIVED); // newer JDKs write the name of the alert before it too
    return failure instanceof SSLException && at >= 0
        ? Optional.of(message.substring(at + RECEIVED.length()))
        : Optional.empty();
  }
}
