package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.transport.netty.loop.TlsAlert;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates TLS exceptions into messages for operators. */
final class TlsFailure {

  private TlsFailure() {}

  /** Returns the close reason for a TLS exception; empty for any other exception. */
  static Optional<CloseReason> explain(Throwable thrown) {
    Throwable cause = thrown instanceof DecoderException ? thrown.getCause() : thrown;
    if (!(cause instanceof SSLException)) {
      return Optional.empty();
    }
    String message = String.valueOf(cause.getMessage());
    return Optional.of(
        TlsAlert.receivedIn(cause)
            .map(it -> new CloseReason(CloseReason.Kind.REFUSED_BY_PEER, alert(it)))
            .orElseGet(() -> new CloseReason(CloseReason.Kind.REFUSED, detail(cause, message))));
  }

  private static String alert(String alert) {
    return "the peer ends the TLS handshake with the alert "
        + alert
        + "; its log has the reason, check the certificate of this node and the authorities of the"
        + " peer";
  }

  private static String detail(Throwable failure, String message) {
    if (failure instanceof NotSslRecordException) {
      return "this node uses TLS and the peer does not; start all members with TLS, or none";
    }
    // The JDK has no type for this. Its foreign text selects only the advice.
    if (message.contains("Empty client certificate chain")) {
      return "the peer has no certificate that an authority of this node has issued; check the"
          + " certificate of the peer and the authorities of this node";
    }
    Throwable expired = cause(failure, CertificateExpiredException.class);
    if (expired != null) {
      return "the certificate of the peer has expired; replace it, or check the clock of this node ("
          + expired.getMessage()
          + ")";
    }
    Throwable early = cause(failure, CertificateNotYetValidException.class);
    if (early != null) {
      return "the certificate of the peer is not valid yet; check the clocks of both nodes ("
          + early.getMessage()
          + ")";
    }
    if (cause(failure, CertificateException.class) != null) {
      return "no authority of this node has issued the certificate of the peer, or it must not be"
          + " used for both ends of a connection; check the certificate of the peer and the"
          + " authorities of this node ("
          + message
          + ")";
    }
    return "the TLS handshake failed: " + message;
  }

  private static @Nullable Throwable cause(Throwable failure, Class<? extends Throwable> type) {
    Throwable cause = failure;
    while (cause != null && !type.isInstance(cause)) {
      cause = cause.getCause();
    }
    return cause;
  }
}
