package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.transport.netty.credentials.BoundedSslHandler;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Encrypts the connections of clients, with the certificate in files that may be replaced at any
 * time. Clients need no certificate.
 */
final class ClientTls implements AutoCloseable {

  private static final int THREADS = 2;
  private static final long RELOAD_SECONDS = 10;

  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(THREADS, new DefaultThreadFactory("kv-tls", true));
  private volatile SSLContext context;

  ClientTls(KeyFiles files) throws IOException {
    RotatingContext rotating = RotatingContext.of(files);
    context = rotating.get();
    threads.scheduleWithFixedDelay( // it reads files, which an event loop must not
        () -> context = rotating.get(), RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
  }

  /** Encrypts a connection. Its handshake is computed on the threads of this object. */
  void encrypt(Channel channel) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
    channel.pipeline().addLast(new BoundedSslHandler(engine, channel, threads));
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
