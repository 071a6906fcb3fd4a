package io.github.multipaxos.transport.netty.mesh;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of an encrypted connection.
 *
 * @param peerChain the certificate of the peer, followed by its issuers
 * @param ownChain the same for this node; empty if its key manager chose no certificate
 */
record TlsSession(List<X509Certificate> peerChain, List<X509Certificate> ownChain) {

  /** Returns the session of a channel whose TLS handshake has succeeded. */
  static TlsSession of(Channel channel, Instant now) {
    SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
    try {
      return new TlsSession(
          relevant(session.getPeerCertificates(), now),
          relevant(session.getLocalCertificates(), now));
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("a TLS handshake without a certificate of the peer", e);
    }
  }

  /**
   * Returns a chain that was just accepted, without the issuers that have expired: trust cannot
   * have depended on them.
   */
  static List<X509Certificate> relevant(Certificate @Nullable [] chain, Instant now) {
    List<X509Certificate> relevant = new ArrayList<>();
    for (Certificate each : chain == null ? new Certificate[0] : chain) {
      X509Certificate certificate = (X509Certificate) each;
      if (relevant.isEmpty() || certificate.getNotAfter().toInstant().isAfter(now)) {
        relevant.add(certificate);
      }
    }
    return List.copyOf(relevant);
  }

  /** Returns the certificate of the peer. */
  X509Certificate peer() {
    return peerChain.get(0);
  }

  /** Returns the earliest expiry time in the two chains. */
  Instant expires() {
    return firstToExpire().getNotAfter().toInstant();
  }

  /** Returns when the certificate that expires first enters the last third of its lifetime. */
  Instant lastThird() {
    Instant from = firstToExpire().getNotBefore().toInstant();
    return expires().minus(Duration.between(from, expires()).dividedBy(3));
  }

  private X509Certificate firstToExpire() {
    return Stream.concat(peerChain.stream(), ownChain.stream())
        .min(Comparator.comparing(X509Certificate::getNotAfter))
        .orElseThrow();
  }
}
