package io.github.multipaxos.operations;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Serves HTTP/1, with or without TLS. One event loop moves the bytes of all connections, so a slow
 * client holds no thread. Whatever can block runs on other threads.
 *
 * <p>It never looks up the name of a client, as the JDK's {@code HttpsServer} does: without a name
 * server, all probes would fail and all nodes be restarted.
 */
final class HttpListener implements AutoCloseable {

  static final int MAX_IDLE = 200;
  static final int MAX_SLOW = 80;

  /** Connections of callers are counted apart, idle or slow, so that they displace no probe. */
  static final int MAX_IDLE_CALLERS = 1000;

  private static final int BACKLOG = 1024; // A probe that finds it full loses a second.

  /**
   * So many connections are accepted in one round of the loop, which is long during a flood. It is
   * less than {@link #MAX_IDLE}, so that each is read before it can be displaced.
   */
  private static final int ACCEPTS = 96;

  private static final long CLOSE_SECONDS = 5;

  private final EventLoopGroup loop = newLoop();
  private final ChannelGroup channels = new DefaultChannelGroup(loop.next(), true);
  private final CallThreads calls = new CallThreads();
  private final Channel socket;
  private volatile Consumer<Exchange> handler = Exchange::abort;
  private volatile Optional<Supplier<SSLContext>> tls;

  /**
   * Binds the address.
   *
   * @param tls is asked for the context of each connection
   * @param limit the time in which a client must send its request, and again take the answer
   * @param threads run the handler, except for calls, and {@code tls} and the expensive steps of
   *     handshakes
   */
  HttpListener(
      InetSocketAddress address,
      Optional<Supplier<SSLContext>> tls,
      Duration limit,
      Executor threads)
      throws IOException {
    this.tls = tls;
    // A connection without TLS is used again, and should outlast the pause between two scrapes.
    WaitingClients idlePlain = new WaitingClients(MAX_IDLE, limit.multipliedBy(3));
    WaitingClients idleEncrypted = new WaitingClients(MAX_IDLE, limit);
    WaitingClients plainCallers = new WaitingClients(MAX_IDLE_CALLERS, limit.multipliedBy(3));
    WaitingClients encryptedCallers = new WaitingClients(MAX_IDLE_CALLERS, limit);
    WaitingClients slow = new WaitingClients(MAX_SLOW, limit);
    WaitingClients slowCallers = new WaitingClients(MAX_SLOW, limit);
    WaitingClients readingCallers = new WaitingClients(MAX_IDLE_CALLERS, limit);
    boolean hadValues = FastThreadLocal.size() > 0; // They may be the application's.
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channels.add(channel);
                    Optional<Supplier<SSLContext>> context = HttpListener.this.tls;
                    context.ifPresent(it -> channel.pipeline().addLast(new TlsStart(it, threads)));
                    WaitingClients idle = context.isEmpty() ? idlePlain : idleEncrypted;
                    WaitingClients callers = context.isEmpty() ? plainCallers : encryptedCallers;
                    new HttpConnection(
                            channel,
                            new HttpConnection.Waiting(idle, slow, slow),
                            new HttpConnection.Waiting(callers, slowCallers, readingCallers),
                            threads,
                            calls,
                            handler)
                        .install();
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!hadValues) {
      FastThreadLocal.destroy(); // or the calling thread would keep the class loader of Netty
    }
    socket = bound.channel();
    channels.add(socket);
    if (!bound.isSuccess()) {
      close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    socket
        .config()
        .setRecvByteBufAllocator(
            new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS));
  }

  /** The thread is no daemon, unless its creator is: a program runs as long as it serves. */
  @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement
  private static EventLoopGroup newLoop() {
    ThreadFactory thread = task -> new FastThreadLocalThread(task, "paxos-operations-io");
    return new io.netty.channel.nio.NioEventLoopGroup(1, thread);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.localAddress();
  }

  CallThreads calls() {
    return calls;
  }

  /** Replaces the {@code tls} of the constructor, for the connections that are accepted later. */
  void encryptWith(Optional<Supplier<SSLContext>> tls) {
    this.tls = tls;
  }

  /** Begins to accept connections. The handler ends each exchange, at once or later. */
  void start(Consumer<Exchange> handler) {
    this.handler = handler;
    socket.config().setAutoRead(true);
  }

  /** Answers the calls in progress, stops listening and closes all connections. */
  @Override
  public void close() {
    calls.close();
    // A loop of Netty 4.2 that is told to end while it runs a task leaves its channels open.
    if (!loop.isShuttingDown()) {
      channels.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
    loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
