package io.github.multipaxos.transport.netty;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The certificates of an encrypted connection.
 *
 * @param peer the certificate of the peer
 * @param own the certificate of this node
 */
record TlsSession(X509Certificate peer, X509Certificate own) {

  /** Returns the session of a channel whose TLS handshake has succeeded. */
  static TlsSession of(Channel channel) {
    SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
    try {
      return new TlsSession(
          first(session.getPeerCertificates()), first(session.getLocalCertificates()));
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("a TLS handshake without a certificate of the peer", e);
    }
  }

  private static X509Certificate first(Certificate[] chain) {
    return (X509Certificate) chain[0];
  }

  /** Returns the earlier of the two certificates' expiry times. */
  Instant expires() {
    return firstToExpire().getNotAfter().toInstant();
  }

  /** Returns when the certificate that expires first enters the last third of its lifetime. */
  Instant lastThird() {
    Instant from = firstToExpire().getNotBefore().toInstant();
    return expires().minus(Duration.between(from, expires()).dividedBy(3));
  }

  private X509Certificate firstToExpire() {
    return own.getNotAfter().before(peer.getNotAfter()) ? own : peer;
  }
}
