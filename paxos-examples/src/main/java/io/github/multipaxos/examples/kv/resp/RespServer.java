package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.PaxosConfig;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Listens for Redis clients and creates a {@link ConnectionHandler} for each connection. */
public final class RespServer implements AutoCloseable {

  private static final int THREADS = 2;
  private static final WriteBufferWaterMark UNSENT_BYTES =
      new WriteBufferWaterMark(256 << 10, 1 << 20);

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(
          THREADS, new DefaultThreadFactory("kv-clients", true), NioIoHandler.newFactory());
  private final ChannelGroup clients = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final AtomicLong lastClient = new AtomicLong();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final Channel listener;
  private final ClientSecurity security;
  private final @Nullable ClientTls tls;

  private RespServer(ClientOptions options, KvStore store, ConnectionLimits limits)
      throws IOException {
    security = options.security();
    tls = security.tls().isPresent() ? new ClientTls(security.tls().get()) : null;
    ConnectionLimiter connections = new ConnectionLimiter(options.maxClients());
    ClientMemory memory = new ClientMemory(options.memoryBytes(), System::nanoTime);
    CommandTable commands = new CommandTable();
    long startNanos = System.nanoTime();
    String outOfMemory = // created now, because later there may be no memory for it
        "the server ran out of memory; restart it, with a larger heap if this repeats (java -Xmx,"
            + " now "
            + (Runtime.getRuntime().maxMemory() >> 20)
            + " MiB)";
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .handler(connections)
            .option(ChannelOption.SO_BACKLOG, 1024)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT_BYTES);
    bootstrap.childHandler(
        new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) throws IOException {
            if (connections.tryAcquire(channel)) {
              InfoReply info = new InfoReply(channel.localAddress().getPort(), startNanos);
              configure(
                  channel,
                  new ServerContext(
                      store,
                      limits,
                      commands,
                      info,
                      connections,
                      memory,
                      System::nanoTime,
                      () -> failure.complete(outOfMemory)));
            }
          }
        });
    InetSocketAddress address = new InetSocketAddress(options.host(), options.port());
    ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      closeTls();
      throw new IOException(
          "cannot listen for clients on "
              + options.host()
              + ":"
              + options.port()
              + ": "
              + bound.cause().getMessage(),
          bound.cause());
    }
    listener = bound.channel();
    listener.pipeline().addLast(new AcceptErrorLogger());
  }

  /**
   * Starts a server.
   *
   * @param options the address and the limits on clients
   * @param store the store that executes commands
   * @param config the configuration of the node, which limits the size and duration of a request
   * @throws IOException if the server cannot listen on the address
   */
  public static RespServer start(ClientOptions options, KvStore store, PaxosConfig config)
      throws IOException {
    return start(options, store, ConnectionLimits.of(config));
  }

  static RespServer start(ClientOptions options, KvStore store, ConnectionLimits limits)
      throws IOException {
    return new RespServer(options, store, limits);
  }

  private void configure(SocketChannel channel, ServerContext service) throws IOException {
    clients.add(channel);
    if (tls != null) {
      tls.encrypt(channel);
    }
    Login login = new Login(security.password());
    ClientState client = new ClientState(lastClient.incrementAndGet(), service.limits(), login);
    Runnable eviction =
        () ->
            channel
                .eventLoop()
                .execute(() -> channel.pipeline().fireUserEventTriggered(ConnectionHandler.EVICT));
    channel
        .pipeline()
        .addLast(new RequestAssembler(service.limits(), client))
        .addLast(new ConnectionHandler(service, client, service.memory().share(eviction)));
  }

  /**
   * Returns a future that completes with an error message if a thread that serves clients runs out
   * of memory. Requests may then have been lost without a reply, so the process should end.
   */
  public CompletableFuture<String> failure() {
    return failure.copy();
  }

  /** Returns the port for clients. */
  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /** Stops accepting connections and requests. Requests that have arrived still get a reply. */
  public void finish() {
    listener.close().awaitUninterruptibly();
    clients.forEach(each -> each.pipeline().fireUserEventTriggered(ConnectionHandler.FINISH));
  }

  /** Waits up to one second for clients to read the last replies, then closes all connections. */
  @Override
  public void close() {
    finish();
    clients.newCloseFuture().awaitUninterruptibly(1, TimeUnit.SECONDS);
    clients.close().awaitUninterruptibly();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    closeTls();
  }

  private void closeTls() {
    if (tls != null) {
      tls.close();
    }
  }
}
