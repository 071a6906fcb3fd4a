package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates connections: configures their sockets, and gives each one a new handshake. */
final class Connections {

  private static final long LOOKUP_MILLIS = 500;
  private static final String CALL = "call"; // the name of a GroupCall in its pipeline

  /**
   * A channel becomes unwritable above 512 KiB of unsent data, and writable again below 256 KiB.
   */
  static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 << 10, 512 << 10);

  private final EventLoops loops;
  private final Resolver resolver;
  private final NettyOptions options;
  private final Local local;
  private final FrameDecoder decoder;
  private final @Nullable Seat seat;
  private @Nullable TlsSockets tls;

  Connections(
      EventLoops loops, Resolver resolver, NettyOptions options, Local local, @Nullable Seat seat) {
    this.seat = seat;
    this.loops = loops;
    this.resolver = resolver;
    this.options = options;
    this.local = local;
    this.decoder = new FrameDecoder(options.maxFrameBytes());
  }

  /** Enables TLS. Must be called before the first connection is created. */
  void encrypt(TlsSockets sockets) {
    tls = sockets;
  }

  /** Returns the time by which certificates expire. */
  Instant now() {
    return tls == null ? Instant.now() : tls.now();
  }

  boolean isEncrypted() {
    return tls != null;
  }

  /** Returns whether an attempt that has taken so long was far from timing out. */
  boolean isQuick(long nanos) {
    return nanos < options.handshakeTimeout().toNanos() / 3;
  }

  /** Creates the {@link Connection} for an accepted socket. */
  Connection inbound(ConnectionEvents handler) {
    return connection(null, handler);
  }

  private Connection connection(@Nullable NodeId target, ConnectionEvents handler) {
    return new Connection(
        local, target, loops::execute, handler, options, decoder, System::nanoTime, this::now);
  }

  /**
   * Connects to {@code member}. Resolves its host name for each attempt, because the address may
   * have changed. If the name has several addresses, the attempts use them in turn.
   *
   * @param attempt counts the attempts to connect to this member; selects the address to try
   * @param known the address to try without a lookup; null to resolve the name
   * @param whenFailed receives the cause, on the event loop, if no connection is established. Later
   *     failures are reported to {@code handler}
   * @return the connection, which is not open yet; closing it aborts the attempt
   */
  Connection connect(
      Member member,
      int attempt,
      @Nullable InetAddress known,
      ConnectionEvents handler,
      Consumer<Throwable> whenFailed) {
    Connection connection = connection(member.id(), handler);
    CompletableFuture<InetAddress[]> lookup =
        known == null
            ? resolver.resolve(member.host())
            : CompletableFuture.completedFuture(new InetAddress[] {known});
    lookup.whenComplete(
        (addresses, failure) ->
            loops.execute(
                () -> {
                  if (seat != null && seat.isClosed()) {
                    return;
                  }
                  if (failure != null) {
                    whenFailed.accept(failure);
                  } else {
                    InetAddress address = addresses[attempt % addresses.length];
                    ChannelFuture socket =
                        connect(
                            new InetSocketAddress(address, member.port()),
                            pipeline -> begin(pipeline, member, connection, whenFailed));
                    socket.addListener(done -> report(done, whenFailed));
                    abandonIfMoved(member.host(), address, socket, connection);
                  }
                }));
    return connection;
  }

  /**
   * Looks the name up again and again while an attempt gets no answer, and ends the attempt once
   * the name has lost the address. An address that was given up is often silent, so the attempt
   * would otherwise last until its timeout.
   */
  private void abandonIfMoved(
      String host, InetAddress address, ChannelFuture socket, Connection connection) {
    BooleanSupplier isPending = () -> socket.channel().isOpen() && connection.peer() == null;
    Consumer<InetAddress @Nullable []> compare =
        addresses -> {
          if (!isPending.getAsBoolean()) {
            return;
          }
          if (addresses == null || Arrays.asList(addresses).contains(address)) {
            abandonIfMoved(host, address, socket, connection);
            return;
          }
          String reason = "the name has lost the address " + address.getHostAddress();
          connection.close(CloseReason.Kind.FAILED, reason);
          if (socket instanceof ChannelPromise connecting) {
            connecting.tryFailure(new NoRouteToHostException(reason));
          }
          if (socket.isSuccess() && socket.channel().pipeline().get(CALL) != null) {
            socket.channel().pipeline().fireExceptionCaught(new NoRouteToHostException(reason));
          }
          socket.channel().close();
        };
    if (!isPending.getAsBoolean()) {
      return;
    }
    Future<?> lookup =
        loops.schedule(
            LOOKUP_MILLIS,
            () -> {
              if (isPending.getAsBoolean()) {
                resolver
                    .resolve(host)
                    .whenComplete((found, failure) -> loops.execute(() -> compare.accept(found)));
              }
            });
    socket.channel().closeFuture().addListener(closed -> lookup.cancel(false));
  }

  private void report(Future<?> done, Consumer<Throwable> whenFailed) {
    if (done.isSuccess()) {
      return;
    }
    if (loops.loop().inEventLoop()) {
      whenFailed.accept(done.cause());
    } else { // Netty reports on a thread of its own that it cannot create a socket
      loops.execute(() -> whenFailed.accept(done.cause()));
    }
  }

  private ChannelFuture connect(InetSocketAddress address, Consumer<ChannelPipeline> handlers) {
    return new Bootstrap()
        .group(loops.loop())
        .channel(loops.client())
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) options.connectTimeout().toMillis())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
        .handler(pipeline(handlers))
        .connect(address);
  }

  /** Runs a task on the event loop. Called by any thread. */
  void execute(Runnable task) {
    loops.execute(task);
  }

  /** Schedules a task on the event loop. */
  Future<?> schedule(long millis, Runnable task) {
    return loops.schedule(millis, task);
  }

  /** Adds the first handlers of a dialled socket. A group other than main sends a preface. */
  private void begin(
      ChannelPipeline pipeline,
      Member member,
      Connection connection,
      Consumer<Throwable> whenFailed) {
    String group = null;
    if (seat != null) {
      seat.add(connection, pipeline);
      group = seat.group();
    }
    if (group == null) {
      addDialled(pipeline, connection);
    } else {
      Runnable accepted = () -> addDialled(pipeline, connection);
      int host = Seat.hostOf(member.id());
      pipeline.addLast(
          CALL, new GroupCall(group, host, options.handshakeTimeout(), accepted, whenFailed));
    }
  }

  private void addDialled(ChannelPipeline pipeline, Connection connection) {
    if (tls != null) {
      pipeline.addLast("tls", tls.dialled(pipeline.channel()));
    }
    addLast(pipeline, connection);
  }

  private void addLast(ChannelPipeline pipeline, Connection connection) {
    if (seat != null) {
      seat.addContext(pipeline);
    }
    pipeline.addLast(connection);
  }

  /** Adds the handlers of an accepted socket. */
  void addAccepted(ChannelPipeline pipeline, Connection connection) {
    if (seat != null) {
      seat.add(connection, pipeline);
    }
    pipeline.addLast(new TlsDetector(tls, connection));
    addLast(pipeline, connection);
  }

  static ChannelInitializer<Channel> pipeline(Consumer<ChannelPipeline> handlers) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        handlers.accept(channel.pipeline());
      }
    };
  }
}
