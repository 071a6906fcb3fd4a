package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.Credentials;
import io.github.multipaxos.transport.netty.credentials.RotatingCredentials;
import io.github.multipaxos.transport.netty.loop.CallingThread;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Creates engines for mutual TLS 1.3, from files or from a context of the application. */
abstract class TlsEngines {

  private static final String PROTOCOL = "TLSv1.3";

  static TlsEngines of(Tls tls, Predicate<X509Certificate> isOwn) throws IOException {
    Optional<KeyFiles> files = tls.keyFiles();
    return files.isPresent()
        ? new FromFiles(RotatingCredentials.ofMember(files.get(), isOwn))
        : new FromContext(tls.context().orElseThrow());
  }

  /** Returns the engine for a new connection. Does not block. */
  abstract SSLEngine create(boolean isClient, ByteBufAllocator allocator);

  /** Looks for new credentials. May block. */
  abstract void reload() throws IOException;

  /** Returns when the chain of this node's new connections expires; null if it is not known. */
  abstract @Nullable Instant expires();

  /** Is told of each successful handshake. */
  void presented(SSLSession session, Instant now) {}

  private static final class FromFiles extends TlsEngines {
    private final RotatingCredentials credentials;
    private volatile Contexts contexts;

    /** The client and server TLS contexts for one set of credentials. */
    private record Contexts(Credentials credentials, SslContext client, SslContext server) {

      static Contexts of(Credentials credentials) throws SSLException {
        CallingThread caller = new CallingThread();
        SslContext client = credentials.client().protocols(PROTOCOL).build();
        SslContext server =
            credentials.server().protocols(PROTOCOL).clientAuth(ClientAuth.REQUIRE).build();
        caller.clear();
        return new Contexts(credentials, client, server);
      }
    }

    FromFiles(RotatingCredentials credentials) throws SSLException {
      this.credentials = credentials;
      this.contexts = Contexts.of(credentials.current());
    }

    @Override
    SSLEngine create(boolean isClient, ByteBufAllocator allocator) {
      return (isClient ? contexts.client() : contexts.server()).newEngine(allocator);
    }

    @Override
    void reload() throws SSLException {
      credentials.reload();
      Credentials current = credentials.current();
      if (!current.equals(contexts.credentials())) {
        contexts = Contexts.of(current);
      }
    }

    @Override
    Instant expires() {
      return contexts.credentials().firstToExpire().getNotAfter().toInstant();
    }
  }

  private static final class FromContext extends TlsEngines {
    private final Supplier<SSLContext> supplier;
    private volatile SSLContext context;
    private volatile @Nullable Instant expires;

    FromContext(Supplier<SSLContext> supplier) throws SSLException {
      this.supplier = supplier;
      this.context = checked(supplier.get());
    }

    private static SSLContext checked(SSLContext context) throws SSLException {
      try {
        if (List.of(context.getSupportedSSLParameters().getProtocols()).contains(PROTOCOL)) {
          return context;
        }
      } catch (IllegalStateException e) {
        throw new SSLException("the SSLContext is not initialized; call its method init first", e);
      }
      throw new SSLException("the SSLContext does not support TLS 1.3; give one that does");
    }

    @Override
    SSLEngine create(boolean isClient, ByteBufAllocator allocator) {
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(isClient);
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setProtocols(new String[] {PROTOCOL});
      parameters.setNeedClientAuth(!isClient);
      engine.setSSLParameters(parameters);
      return engine;
    }

    @Override
    void reload() throws SSLException {
      context = checked(supplier.get());
    }

    @Override
    void presented(SSLSession session, Instant now) {
      TlsSession.relevant(session.getLocalCertificates(), now).stream()
          .map(certificate -> certificate.getNotAfter().toInstant())
          .min(Comparator.naturalOrder())
          .ifPresent(first -> expires = first);
    }

    @Override
    @Nullable Instant expires() {
      return expires;
    }
  }
}
