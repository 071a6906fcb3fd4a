package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.loop.LoopGroup;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The resources of a started transport: a listening socket, a {@link PeerState} for each other
 * member, and the event loop that owns them. A replica on a host has a {@link Seat}, and borrows
 * the socket, the certificate and, unless it is main, the loop.
 */
final class Network {

  private static final Logger LOG = AsyncLogger.of(NettyTransport.class);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);
  private static final long CLOSE_SECONDS = 5;
  private static final int BACKLOG = 128;

  private final NettyOptions options;
  private final ClusterId cluster;
  private final Member self;
  private final Members listed;
  private final EventLoops loops;
  private final Resolver resolver;
  private final RateLimitedLog log;
  private final Connections connections;
  private final PeerTable peers;
  private final Transport.Receiver receiver;
  private final LocalNode localNode;
  private final SplittableRandom random = new SplittableRandom();
  private final ReadGate gate;
  private final Listener listener;
  private final AtomicBoolean queued = new AtomicBoolean();
  private final AtomicBoolean draining = new AtomicBoolean();
  private final Runnable drain = this::drainAll;
  private final @Nullable Seat seat;
  private @Nullable Future<?> checks;
  private boolean closed;
  private @Nullable Channel server;
  private @Nullable TlsSockets tls;

  Network(
      NettyOptions options,
      Identity self,
      Members members,
      PeerMemory memory,
      Transport.Receiver receiver,
      Resolver.Lookup names,
      @Nullable Seat seat) {
    String threads = "paxos-" + self.cluster() + "-" + self.node() + "-net-";
    this.options = options;
    this.cluster = self.cluster();
    this.self =
        members
            .get(self.node())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "node " + self.node() + " is not among the members " + members));
    this.listed = members;
    this.seat = seat;
    if (seat == null) {
      this.loops = EventLoops.open(threads + "loop", options.spin(), receiver::failed);
      this.resolver = new Resolver(threads + "resolve", names);
      this.log = newLog();
    } else {
      seat.setMembers(members);
      this.loops = seat.takeLoop(receiver::failed);
      this.resolver = seat.port().resolver();
      this.log = seat.port().log().sharedWith(seat.group());
    }
    Optional<Tls> encryption = seat == null ? options.tls() : seat.port().options().tls();
    Local local =
        Local.of(
            self,
            this.self.address(),
            memory,
            receiver,
            options.maxFrameBytes(),
            encryption.map(settings -> isNamedBy(settings, self.cluster())),
            this::isActive);
    this.connections =
        new Connections(
            loops, resolver, options, seat == null ? local : local.withUris(seat::uriOf), seat);
    this.receiver = receiver;
    this.localNode = LocalNode.of(local.handshake());
    this.peers = new PeerTable(self.node(), members, this::stateFor);
    this.gate = new ReadGate(loops);
    this.listener = new Listener(peers, receiver, gate, log, seat);
  }

  static RateLimitedLog newLog() {
    return new RateLimitedLog(LOG, LOG_INTERVAL, System::nanoTime);
  }

  /** Returns the configured predicate that decides whether a certificate belongs to a node. */
  private BiPredicate<X509Certificate, NodeId> isNamedBy(Tls settings, ClusterId cluster) {
    return (certificate, node) ->
        seat == null
            ? settings.names().test(certificate, new ClaimedNode(cluster, node, hostOf(node)))
            : seat.isNamedBy(certificate, node, hostOf(node));
  }

  private Optional<String> hostOf(NodeId node) {
    return node.equals(self.id()) ? Optional.of(self.host()) : peers.hostOf(node);
  }

  private PeerState stateFor(Member member) {
    SendQueue queue = new SendQueue(options.outboundBytes());
    PeerLink link = new PeerLink(member.id(), queue, receiver, seat);
    Backoff backoff = new Backoff(options.minReconnect(), options.maxReconnect(), random.split());
    return new PeerState(
        queue, link, new Dialler(member, queue, link, connections, backoff, log, seat));
  }

  /**
   * Returns whether the given peer is connected and has sent anything in the last three keep-alive
   * intervals. Connections of a dead process may stay open, but a live process sends at least one
   * frame in every keep-alive interval.
   */
  private boolean isActive(NodeId node) {
    PeerState peer = peers.get(node);
    long nanos = 3 * options.keepAlive().toNanos() + (seat == null ? 0 : seat.restNanos());
    return peer != null && peer.link().hasReceivedWithin(nanos);
  }

  // ---- called by any thread

  /** Starts listening, and returns when the socket is bound. */
  void listen() throws IOException {
    if (seat != null) {
      encrypt(seat.port().tls());
      seat.open(this);
      return;
    }
    List<InetSocketAddress> addresses = ListenAddress.of(self, listed.all(), options);
    if (options.tls().isPresent()) {
      Tls settings = options.tls().get();
      BiPredicate<X509Certificate, NodeId> names = isNamedBy(settings, cluster);
      encrypt(
          new TlsSockets(
              loops.threadName().replace("loop", "tls"),
              settings,
              certificate -> names.test(certificate, self.id())));
    }
    server =
        ServerSockets.bind(
            loops,
            addresses,
            ListenAddress.later(self, listed.all(), options),
            AddressWatch.PERIOD,
            BACKLOG,
            self.id(),
            log,
            this::accept);
  }

  private void encrypt(@Nullable TlsSockets sockets) {
    if (sockets != null) {
      tls = sockets;
      connections.encrypt(sockets);
    }
  }

  /** Returns the time until this node's certificate expires; empty without TLS. */
  Optional<Duration> certificateValidity() {
    return Optional.ofNullable(tls).map(TlsSockets::validity);
  }

  /** Returns the bytes sent to and received from a peer. */
  Traffic traffic(NodeId node) {
    PeerState peer = peers.get(node);
    return peer == null ? Traffic.NONE : peer.link().traffic();
  }

  /** Returns why a peer is not connected, if that is known. */
  Optional<ConnectionProblem> problem(NodeId node) {
    return Optional.ofNullable(peers.get(node)).flatMap(peer -> peer.link().problem());
  }

  /** Starts connecting to the peers. */
  void dial() {
    loops.execute(
        () -> {
          if (!closed) {
            peers.all().forEach(peer -> peer.dialler().dial());
            checks = loops.repeat(Math.max(1, options.keepAlive().toMillis() / 2), this::check);
          }
        });
  }

  /** Updates the member list; see {@link Transport#setMembers}. */
  void setMembers(Members members) {
    if (seat != null) {
      seat.setMembers(members);
    }
    loops.execute(
        () -> {
          if (!closed) {
            peers.setMembers(members);
            peers.all().forEach(peer -> peer.link().recheck());
          }
        });
  }

  /**
   * Queues a message for a peer. Drops the message if the destination is unknown or its {@link
   * SendQueue} does not accept it.
   */
  void send(NodeId to, SharedFrame message) {
    PeerState peer = peers.get(to);
    if (peer != null && peer.queue().offer(message)) {
      queued.set(true);
    }
  }

  /**
   * Makes the event loop send all queued messages. If several threads call this before the event
   * loop has run, the loop is woken only once. A call on the event loop itself sends at once.
   */
  void flush() {
    if (loops.loop().inEventLoop()) {
      queued.set(false);
      drainAll();
    } else if (queued.compareAndSet(true, false) && draining.compareAndSet(false, true)) {
      loops.execute(drain);
    }
  }

  ScheduledExecutorService eventLoop() {
    return loops.loop();
  }

  ReadGate gate() {
    return gate;
  }

  /** Closes all connections, and ends the threads that are not shared. */
  void close() {
    if (loops.loop().inEventLoop()) {
      closeAll();
    } else {
      CountDownLatch done = new CountDownLatch(1);
      boolean isRunning =
          loops.execute(
              () -> {
                closeAll();
                // Behind the tasks in which Netty reports the closed sockets.
                if (!loops.execute(done::countDown)) {
                  done.countDown();
                }
              });
      Channel listening = server;
      if (isRunning && !await(done, self.id()) && listening != null) {
        LoopGroup.release(listening); // a command that hangs may hold the loop for ever
      }
    }
    if (seat == null || seat.group() == null) {
      loops.close();
    }
    if (seat == null) {
      resolver.close();
      if (tls != null) {
        tls.close();
      }
    }
  }

  /** Returns false if the time is over. */
  private static boolean await(CountDownLatch closed, NodeId self) {
    try {
      if (!closed.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("connections did not close in time, the shutdown continues node={}", self);
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  // ---- called by the event loop

  /** Adds the handlers of a socket that a peer has opened. */
  void accept(ChannelPipeline pipeline) {
    connections.addAccepted(pipeline, listener.register(connections.inbound(listener)));
  }

  private void drainAll() {
    draining.set(false); // first, so that messages queued from now on wake the loop again
    peers.all().forEach(peer -> peer.dialler().drain());
  }

  private void check() {
    if (seat != null && !seat.isCheckDue(localNode.position(), System.nanoTime())) {
      return;
    }
    for (PeerState peer : peers.all()) {
      peer.link().check();
      reportDrops(peer.member(), peer.queue());
    }
    if (peers.all().stream().noneMatch(peer -> peer.dialler().isRenewing())) {
      Instant now = connections.now();
      peers.all().stream()
          .filter(peer -> peer.dialler().isRenewalDue(now))
          .findFirst()
          .ifPresent(peer -> peer.dialler().renew());
    }
  }

  private void reportDrops(Member peer, SendQueue queue) {
    long dropped = queue.takeDropped();
    if (dropped > 0) {
      log.warn(
          "drops " + peer.id(),
          "drops messages to a slow peer="
              + peer.id()
              + " address="
              + peer.host()
              + ":"
              + peer.port()
              + " reason=\"its send queue is full\" dropped_total="
              + queue.dropped()
              + "; check the network and the load of the peer");
    }
  }

  private void closeAll() {
    if (closed) {
      return;
    }
    closed = true;
    if (checks != null) {
      checks.cancel(false);
    }
    if (server != null) {
      server.close();
    }
    peers.all().forEach(PeerState::close);
    listener.close();
    if (seat != null) {
      seat.close();
    }
  }
}
