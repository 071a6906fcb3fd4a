package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.transport.netty.tls.BoundedSslHandler;
import io.github.multipaxos.transport.netty.tls.Credentials;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.github.multipaxos.transport.netty.tls.RotatingCredentials;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Encrypts the connections of clients, with the certificate in files that may be replaced at any
 * time. Clients need no certificate.
 */
final class ClientTls implements AutoCloseable {

  private static final int THREADS = 2;
  private static final long RELOAD_SECONDS = 10;

  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(THREADS, new DefaultThreadFactory("kv-tls", true));
  private final RotatingCredentials credentials;
  private Credentials used;
  private SslContext context;

  ClientTls(KeyFiles files) throws IOException {
    credentials = RotatingCredentials.of(files);
    used = credentials.current();
    context = context(used);
    threads.scheduleWithFixedDelay(
        credentials::reload, RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
  }

  private static SslContext context(Credentials credentials) throws SSLException {
    return credentials.server().protocols("TLSv1.3", "TLSv1.2").build();
  }

  /** Encrypts a connection. Its handshake is computed on the threads of this object. */
  void encrypt(Channel channel) throws SSLException {
    channel.pipeline().addLast(new BoundedSslHandler(current(), channel, threads));
  }

  private synchronized SslContext current() throws SSLException {
    if (used != credentials.current()) {
      used = credentials.current();
      context = context(used);
    }
    return context;
  }

  /** Sends {@code close_notify}, as TLS requires before the end of a connection. */
  static void finish(Channel channel, Runnable then) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    if (handler == null) {
      then.run();
    } else {
      handler.closeOutbound().addListener(sent -> then.run());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
