package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.BoundedSslHandler;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Encrypts the sockets of a transport. A small thread pool reloads the certificate files and runs
 * the expensive steps of TLS handshakes, so that neither blocks the event loop.
 *
 * <p>The event loop calls {@link #dialled} and {@link #accepted}; all other methods may be called
 * by any thread.
 */
final class TlsSockets implements AutoCloseable {

  private static final Logger LOG = AsyncLogger.of(TlsSockets.class);

  /**
   * The number of threads: one may be blocked reading a certificate file, while the other runs
   * handshakes.
   */
  private static final int THREADS = 2;

  private final TlsEngines engines;
  private final InstantSource clock;
  private final ScheduledThreadPoolExecutor threads;

  /**
   * Reads the certificate files, and schedules their periodic reload.
   *
   * @param isOwn returns whether a certificate belongs to this node
   */
  TlsSockets(String threadName, Tls tls, Predicate<X509Certificate> isOwn) throws IOException {
    engines = TlsEngines.of(tls, isOwn);
    clock = tls.clock();
    threads =
        new ScheduledThreadPoolExecutor(
            THREADS,
            task -> {
              Thread thread = new Thread(task, threadName);
              thread.setDaemon(true);
              return thread;
            });
    long millis = tls.reload().toMillis();
    threads.scheduleWithFixedDelay(this::reload, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Keeps only one thread while no handshakes run. */
  void endIdleThreads() {
    threads.setKeepAliveTime(1, TimeUnit.SECONDS);
    threads.allowCoreThreadTimeOut(true);
  }

  private void reload() {
    try {
      engines.reload();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot use the new certificate; report it with the stack trace", e);
    }
  }

  Instant now() {
    return clock.instant();
  }

  /** Returns the time until this node's certificate chain expires; null if it is not known. */
  @Nullable Duration validity() {
    Instant expires = engines.expires();
    return expires == null ? null : Duration.between(now(), expires);
  }

  /** Returns the TLS handler for an outbound connection. */
  SslHandler dialled(Channel channel) {
    return handler(true, channel);
  }

  /** Returns the TLS handler for an inbound connection. */
  SslHandler accepted(Channel channel) {
    return handler(false, channel);
  }

  /**
   * Creates a TLS handler that is not given the peer's address. Without the address, the JDK cannot
   * resume an earlier TLS session as a client. Session resumption is unwanted, because it would
   * skip certificate validation.
   */
  private SslHandler handler(boolean isClient, Channel channel) {
    SSLEngine engine = engines.create(isClient, channel.alloc());
    SslHandler handler = new BoundedSslHandler(engine, channel, threads);
    handler
        .handshakeFuture()
        .addListener(
            done -> {
              if (done.isSuccess()) {
                engines.presented(engine.getSession(), now());
              }
            });
    handler.setHandshakeTimeoutMillis(0); // Connection has a deadline for both handshakes
    return handler;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
