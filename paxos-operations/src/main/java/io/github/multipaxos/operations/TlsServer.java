package io.github.multipaxos.operations;

import com.sun.net.httpserver.HttpHandler;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Serves one HTTP request on each TLS connection. The JDK's {@code HttpsServer} looks up the name
 * of every client before the handshake, and cannot be told not to: without a name server, all
 * probes would fail and all nodes be restarted.
 *
 * <p>A connection gets a thread only when it has sent something, so idle ones delay nobody.
 */
final class TlsServer implements AutoCloseable {

  private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  private final ServerSocketChannel listener;
  private final InetSocketAddress address;
  private final Selector selector;
  private final Supplier<SSLContext> tls;
  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
  private final Thread thread = new Thread(this::run, "paxos-operations-tls");
  private volatile HttpHandler handler = exchange -> exchange.close();
  private volatile Executor threads = Runnable::run;
  private volatile boolean isClosed;

  /** Binds the address. Each connection uses the context that is current at its time. */
  TlsServer(InetSocketAddress address, int backlog, Supplier<SSLContext> tls) throws IOException {
    this.tls = tls;
    this.listener = ServerSocketChannel.open();
    try {
      listener.bind(address, backlog).configureBlocking(false);
      this.address = (InetSocketAddress) listener.getLocalAddress();
      this.selector = Selector.open();
      listener.register(selector, SelectionKey.OP_ACCEPT);
    } catch (IOException e) {
      listener.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    return address;
  }

  /** Begins to accept connections, whose requests {@code handler} answers on {@code threads}. */
  void start(HttpHandler handler, Executor threads) {
    this.handler = handler;
    this.threads = threads;
    thread.start();
  }

  private void run() {
    while (!isClosed) {
      try {
        select();
      } catch (IOException e) {
        LockSupport.parkNanos(PAUSE_NANOS); // out of file descriptors, until connections end
      }
    }
  }

  private void select() throws IOException {
    List<SelectionKey> ready = new ArrayList<>();
    selector.select(ready::add, 1000);
    long now = System.nanoTime();
    boolean isCalled = false;
    for (SelectionKey key : ready) {
      if (key.channel() instanceof SocketChannel channel) {
        key.cancel();
        dispatch(channel);
      } else {
        isCalled = true;
      }
    }
    for (SelectionKey key : selector.keys()) {
      if (key.isValid() && key.attachment() instanceof Long since && now - since > IDLE_NANOS) {
        closeQuietly(key.channel());
      }
    }
    connections.removeIf(channel -> !channel.isOpen());
    SocketChannel accepted = isCalled ? listener.accept() : null;
    if (accepted != null) {
      connections.add(accepted);
      accepted.configureBlocking(false).register(selector, SelectionKey.OP_READ, now);
    }
  }

  private void dispatch(SocketChannel channel) {
    try {
      channel.configureBlocking(true); // an interrupt of its thread then closes the channel
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      threads.execute(() -> serve(channel));
    } catch (IOException | RejectedExecutionException e) {
      closeQuietly(channel);
    }
  }

  private void serve(SocketChannel channel) {
    try {
      SSLSocket socket =
          (SSLSocket) tls.get().getSocketFactory().createSocket(channel.socket(), null, true);
      socket.setWantClientAuth(true); // probes and browsers may have none
      new TlsExchange(channel, socket).serve(handler);
    } catch (IOException | RuntimeException e) {
      closeQuietly(channel); // the client sees that it gets no answer
    }
  }

  static void closeQuietly(Closeable closeable) {
    try {
      closeable.close();
    } catch (IOException e) {
      // The descriptor is released all the same.
    }
  }

  /** Stops listening and closes all connections. */
  @Override
  public void close() {
    isClosed = true;
    selector.wakeup();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    closeQuietly(selector);
    closeQuietly(listener);
    connections.forEach(TlsServer::closeQuietly);
  }
}
