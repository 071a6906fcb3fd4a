package io.github.multipaxos.client.member;

import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Tells how long the certificate of a port is still valid; empty if it has none. Thread-safe. */
final class PortCertificate implements Supplier<Optional<Duration>> {

  private final @Nullable RotatingContext files;
  private @Nullable SSLContext examined;
  private volatile @Nullable Instant expires;

  PortCertificate(@Nullable Supplier<SSLContext> tls) {
    this.files = tls instanceof RotatingContext it ? it : null;
  }

  /** Notes the context that new connections get, and returns it. */
  synchronized SSLContext follow(SSLContext context) {
    if (files == null && !context.equals(examined)) {
      examined = context;
      expires = firstExpiry(chainOf(context));
    }
    return context;
  }

  @Override
  public Optional<Duration> get() {
    return files != null
        ? Optional.of(files.validity())
        : Optional.ofNullable(expires).map(it -> Duration.between(Instant.now(), it));
  }

  /** Leaves out issuers that have expired already, because no client's trust can rest on them. */
  private static @Nullable Instant firstExpiry(Certificate[] chain) {
    Instant first = null;
    for (Certificate certificate : chain) {
      if (certificate instanceof X509Certificate it) {
        Instant end = it.getNotAfter().toInstant();
        if (first == null || (end.isBefore(first) && end.isAfter(Instant.now()))) {
          first = end;
        }
      }
    }
    return first;
  }

  /**
   * A context shows its certificate only in a handshake. Clients may keep their connections for
   * months, so this begins one in memory.
   */
  private static Certificate[] chainOf(SSLContext context) {
    try {
      SSLEngine client = context.createSSLEngine();
      client.setUseClientMode(true);
      client.setEnabledProtocols(new String[] {Protocol.TLS});
      SSLEngine server = context.createSSLEngine();
      server.setUseClientMode(false);
      server.setEnabledProtocols(new String[] {Protocol.TLS});
      ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
      client.wrap(ByteBuffer.allocate(0), hello);
      server.unwrap(hello.flip(), ByteBuffer.allocate(hello.capacity()));
      for (Runnable task = server.getDelegatedTask();
          task != null;
          task = server.getDelegatedTask()) {
        task.run();
      }
      return Optional.ofNullable(server.getHandshakeSession())
          .map(SSLSession::getLocalCertificates)
          .orElseGet(() -> new Certificate[0]);
    } catch (SSLException | RuntimeException e) {
      // The context may still serve clients, such as those that name a host.
      return new Certificate[0];
    }
  }
}
