package io.github.multipaxos.client.member;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.port.OpenPorts;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.transport.netty.credentials.BoundedSslHandler;
import io.github.multipaxos.transport.netty.loop.CallingThread;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Listens for clients, spreads their connections over the event loops, and keeps the time for them.
 */
final class Acceptor {

  private static final Logger LOG = AsyncLogger.of(ClientServer.class);

  /**
   * A quarter of the usual stack. A command that is nested almost too deeply for these threads must
   * still decode on every replica, where the codec may not be compiled yet.
   */
  private static final long STACK_BYTES = 256 << 10;

  static final int MAX_STRANGERS = 1024;
  private static final long STRANGER_NANOS = 1_000_000_000;
  static final long RELOAD_SECONDS = 10;
  private static final int BACKLOG = 4096;
  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(16 << 10, 32 << 10);

  final Doors doors;
  final Limits limits;
  final Load load;
  final Logins logins;
  private final @Nullable Supplier<SSLContext> tls;
  private final PortCertificate certificate;
  private final Loops loops;
  private final EventLoop pulseLoop; // one for all beats, which keeps them in order
  private final List<Lane> lanes;
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final AtomicBoolean isReloading = new AtomicBoolean();
  private final AtomicInteger closedLanes = new AtomicInteger();
  private volatile @Nullable SSLContext context;
  private volatile @Nullable Channel listener;
  private volatile @Nullable InetSocketAddress served;
  volatile int port;

  /** The connections of one event loop, which alone uses them. */
  final class Lane {
    private final EventLoop loop;
    private final Set<ClientConnection> all = new HashSet<>();

    private final Map<Door, Set<ClientConnection>> known = new HashMap<>();

    /** Not authenticated yet, the oldest first. */
    private final Set<ClientConnection> strangers = new LinkedHashSet<>();

    Lane(EventLoop loop) {
      this.loop = loop;
    }

    /**
     * A stranger that dawdles makes room, so that idle sockets cannot keep clients out. One that
     * has begun TLS stays: in a rush it waits for this server, and is the next to be served.
     */
    private void add(Channel channel) {
      if (strangers.size() >= MAX_STRANGERS / lanes.size()) {
        ClientConnection oldest = strangers.iterator().next();
        if (System.nanoTime() - oldest.sinceNanos() < STRANGER_NANOS || oldest.usesTls()) {
          load.overloaded.increment();
          var _ = channel.close();
          return;
        }
        oldest.dismiss(Load.overload("too many connections wait to authenticate; try again"));
      }
      ClientConnection connection = new ClientConnection(channel, Acceptor.this, this);
      all.add(connection);
      strangers.add(connection);
      SSLContext current = context;
      if (current != null) {
        channel
            .pipeline()
            .addLast(new TlsSwitch(() -> secure(current, channel), connection::dismiss));
      }
      channel.pipeline().addLast(connection);
    }

    void onKnown(ClientConnection connection, Door door) {
      strangers.remove(connection);
      known.computeIfAbsent(door, it -> new HashSet<>()).add(connection);
      if (door.clients.getAndIncrement() == 0
          && isOnDemand()
          && port != 0
          && door.pulse.fresh() == null) {
        Loops.execute(pulseLoop, () -> probe(door));
      }
    }

    void remove(ClientConnection connection, @Nullable Door door) {
      if (door != null) {
        Objects.requireNonNull(known.get(door)).remove(connection);
        door.clients.decrementAndGet();
      }
      strangers.remove(connection);
      all.remove(connection);
    }
  }

  Acceptor(Doors doors, Limits limits, Load load, Logins logins, @Nullable Supplier<SSLContext> tls)
      throws SSLException {
    this.doors = doors;
    this.limits = limits;
    this.load = load;
    this.logins = logins;
    this.tls = tls;
    this.certificate = new PortCertificate(tls);
    this.context = tls == null ? null : certificate.follow(checked(tls.get()));
    this.loops = new Loops("paxos-client-server", STACK_BYTES);
    this.pulseLoop = loops.next();
    this.lanes = loops.all().stream().map(loop -> new Lane(loop)).toList();
  }

  private static SSLContext checked(SSLContext context) throws SSLException {
    try {
      context.createSSLEngine().setEnabledProtocols(new String[] {Protocol.TLS});
      return context;
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw new SSLException(
          "the client port needs an initialized SSLContext with TLS 1.3: " + e.getMessage(), e);
    }
  }

  /** A certificate is only wanted, so that a client without one can be told what it lacks. */
  private SslHandler secure(SSLContext context, Channel channel) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(new String[] {Protocol.TLS});
    engine.setWantClientAuth(logins.acceptsCertificates());
    SslHandler handler = new BoundedSslHandler(engine, channel, loops.tls());
    handler.setHandshakeTimeoutMillis(0); // the connection has one deadline for TLS and Hello
    return handler;
  }

  InetSocketAddress listen(InetSocketAddress address) throws IOException {
    EventLoop loop = pulseLoop;
    CallingThread caller = new CallingThread();
    ChannelFuture bound =
        new Bootstrap()
            .group(loop)
            .channel(Loops.serverSocket())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .handler(new Arrivals())
            .bind(address)
            .awaitUninterruptibly();
    caller.clear();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(
          "cannot listen for clients on "
              + new Address(address.getHostString(), address.getPort())
              + ": "
              + bound.cause().getMessage()
              + "; stop what uses the port, or choose another",
          bound.cause());
    }
    listener = bound.channel();
    InetSocketAddress actual = (InetSocketAddress) bound.channel().localAddress();
    port = actual.getPort();
    served = actual;
    OpenPorts.add(actual);
    var unusedTicks =
        loop.scheduleWithFixedDelay(this::tick, 0, Pulse.PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    if (tls != null) {
      doors.all().forEach(it -> Ports.of(it.gate.endpoint().node()).addCertificate(certificate));
      var unusedReloads =
          loop.scheduleWithFixedDelay(
              this::reload, RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
    }
    LOG.info(
        "listens for clients address={} tls={}",
        new Address(actual.getHostString(), actual.getPort()),
        tls != null);
    return actual;
  }

  /** Takes the place of a ServerBootstrap, which needs a group of loops. */
  private final class Arrivals extends ChannelInboundHandlerAdapter {
    private int turn;

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      Channel channel = (Channel) accepted;
      turn = (turn + 1) % lanes.size();
      Lane lane = lanes.get(turn);
      channel
          .pipeline()
          .addLast(
              new ChannelInitializer<Channel>() {
                @Override
                protected void initChannel(Channel registered) {
                  registered.config().setOption(ChannelOption.TCP_NODELAY, true);
                  registered.config().setWriteBufferWaterMark(UNSENT);
                  lane.add(registered);
                }
              });
      var _ = lane.loop.register(channel);
    }

    /** Usually a lack of file descriptors, which would make the loop spin. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (mayWarn()) {
        LOG.warn(
            "cannot accept a client reason=\"{}\"; check the limit of open files",
            cause.getMessage());
      }
      context.channel().config().setAutoRead(false);
      var _ =
          context
              .executor()
              .schedule(
                  () -> context.channel().config().setAutoRead(true),
                  Pulse.PERIOD_MILLIS,
                  TimeUnit.MILLISECONDS);
    }
  }

  /** Returns true once a second at most, so that clients cannot flood the log. */
  boolean mayWarn() {
    return doors.all().get(0).gate.mayWarn();
  }

  /** A host may have hundreds of groups, whose reads would keep it busy without any client. */
  private boolean isOnDemand() {
    return doors.all().size() > 1;
  }

  private void tick() {
    long now = System.nanoTime();
    for (Lane lane : lanes) {
      Loops.execute(lane.loop, () -> List.copyOf(lane.all).forEach(it -> it.onTick(now)));
    }
    for (Door door : doors.all()) {
      if (!isOnDemand() || door.clients.get() > 0) {
        probe(door);
      }
    }
  }

  private void probe(Door door) {
    door.pulse.probe(
        port,
        task -> Loops.execute(pulseLoop, task),
        beat -> forAll(door, connection -> connection.onBeat(beat)),
        (cluster, why) -> forAll(door, connection -> connection.onGone(cluster, why)));
  }

  private void forAll(Door door, Consumer<ClientConnection> action) {
    for (Lane lane : lanes) {
      Loops.execute(
          lane.loop, () -> List.copyOf(lane.known.getOrDefault(door, Set.of())).forEach(action));
    }
  }

  private void reload() {
    Supplier<SSLContext> source = tls;
    if (source != null && isReloading.compareAndSet(false, true)) {
      loops
          .tls()
          .execute(
              () -> {
                try {
                  context = certificate.follow(checked(source.get()));
                } catch (SSLException | RuntimeException e) {
                  LOG.warn("the client port keeps its previous TLS context", e);
                } finally {
                  isReloading.set(false);
                }
              });
    }
  }

  void close() {
    if (isClosed.compareAndSet(false, true)) {
      doors.all().forEach(it -> Ports.of(it.gate.endpoint().node()).removeCertificate(certificate));
      Channel listening = listener;
      if (listening != null) {
        Optional.ofNullable(served).ifPresent(OpenPorts::remove);
        var _ = listening.close();
      }
      RejectedException why = new RejectedException(ErrorCodes.STOPPED, "the server is closing");
      for (Lane lane : lanes) {
        // From the loop, because a loop that shuts down closes its sockets before it runs its
        // tasks.
        Loops.execute(
            lane.loop,
            () -> {
              List.copyOf(lane.all).forEach(connection -> connection.dismiss(why));
              if (closedLanes.incrementAndGet() == lanes.size()) {
                loops.shutDown();
              }
            });
      }
    }
    loops.awaitEnd();
  }
}
