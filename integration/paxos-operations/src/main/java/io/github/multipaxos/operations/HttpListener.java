package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Budget;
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

  /** What a port is for. Each has a listener of its own, so that no call can displace a probe. */
  enum Kind {
    /** The handler runs on the threads, and a connection with TLS ends after one request. */
    STATUS("paxos-operations-io", 200),

    /** The handler runs on the event loop, and a refusal is a problem detail. */
    CALLS("paxos-calls-io", 1000);

    private final String thread;

    /** So many connections may wait for their next request. */
    final int maxIdle;

    Kind(String thread, int maxIdle) {
      this.thread = thread;
      this.maxIdle = maxIdle;
    }
  }

  /** So many connections may be slow. Of callers, only those count that hold a large request. */
  static final int MAX_SLOW = 80;

  private static final int BACKLOG = 1024; // A probe that finds it full loses a second.

  /**
   * So many connections are accepted in one round of the loop, which is long during a flood. It is
   * less than {@link Kind#maxIdle}, so that each is read before it can be displaced.
   */
  private static final int ACCEPTS = 96;

  private static final long CLOSE_SECONDS = 5;

  /**
   * The large results and rows that wait for their clients. A status port has only reads, so both
   * ports together take at most a quarter of the heap.
   */
  final Budget answers = new Budget(Runtime.getRuntime().maxMemory() / 6);

  /** A read can be repeated, so reads leave a half to the results of commands. */
  final Budget readAnswers = answers.half(0);

  final Kind kind;
  final Executor threads;

  // A connection waits between two requests, within a request or an answer, or with a large
  // request.
  final WaitingClients idle;
  final WaitingClients slow;
  final WaitingClients large;

  private final EventLoopGroup loop;
  private final ChannelGroup channels;
  private final Channel socket;
  private volatile boolean isRetiring;
  private volatile Consumer<Exchange> handler = Exchange::abort;
  private volatile Optional<Supplier<SSLContext>> tls;

  /**
   * Binds the address.
   *
   * @param tls is asked for the context of each connection
   * @param limit the time in which a client must send its request, and again take the answer.
   *     Between two requests, it has 7.5 times as long
   * @param threads run {@code tls} and the expensive steps of handshakes
   */
  HttpListener(
      Kind kind,
      InetSocketAddress address,
      Optional<Supplier<SSLContext>> tls,
      Duration limit,
      Executor threads)
      throws IOException {
    this.tls = tls;
    this.kind = kind;
    this.threads = threads;
    loop = newLoop(kind.thread);
    channels = new DefaultChannelGroup(loop.next(), true);
    // Balancers keep a connection for 60 seconds, and fail a request that meets its closing.
    idle = new WaitingClients(kind.maxIdle, limit.multipliedBy(15).dividedBy(2), loop.next());
    large = new WaitingClients(MAX_SLOW, limit, loop.next());
    slow = kind == Kind.CALLS ? new WaitingClients(kind.maxIdle, limit, loop.next()) : large;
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
                    new HttpConnection(channel, HttpListener.this, handler).install();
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
  private static EventLoopGroup newLoop(String name) {
    ThreadFactory thread = task -> new FastThreadLocalThread(task, name);
    return new io.netty.channel.nio.NioEventLoopGroup(1, thread);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.localAddress();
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

  /** Stops listening, and lets each connection end with the answer to its next request. */
  void retire() {
    isRetiring = true;
    if (socket.isOpen()) {
      socket.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
  }

  boolean isRetiring() {
    return isRetiring;
  }

  /** Waits until the connections that are open now have ended, but no longer than given. */
  void awaitEnd(Duration limit) {
    if (!loop.isShuttingDown()) {
      channels.newCloseFuture().awaitUninterruptibly(limit.toMillis());
    }
  }

  /** Stops listening and closes all connections. */
  @Override
  public void close() {
    // A loop of Netty 4.2 that is told to end while it runs a task leaves its channels open.
    if (!loop.isShuttingDown()) {
      channels.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
    loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
