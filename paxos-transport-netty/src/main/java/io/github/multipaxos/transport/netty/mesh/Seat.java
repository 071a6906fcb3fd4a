package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The place of one replica at the port of its host. It holds what differs from the transport of a
 * lone node, which has no seat.
 */
final class Seat {

  /** A quarter of a lone node's, because a host has hundreds of sockets. */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(64 << 10, 128 << 10);

  private final HostPort port;
  private final @Nullable String group;
  private final long keepAliveNanos;
  private final long restNanos;
  private final Semaphore arrivals = new Semaphore(Listener.MAX_UNIDENTIFIED);
  private @Nullable EventLoops loops; // both are set before the port knows this seat
  private @Nullable Network network;
  private volatile boolean closed;
  private volatile List<Member> members = List.of();

  // The rest belongs to the replica's loop.
  private final Map<Connection, Channel> sockets = new HashMap<>();
  private LogPosition position = LogPosition.NONE;
  private long movedNanos = System.nanoTime();
  private long checkedNanos = movedNanos;

  /** Creates the seat of a group, or of main if the name is null. */
  Seat(HostPort port, @Nullable String group, NettyOptions options) {
    this.port = port;
    this.group = group;
    this.keepAliveNanos = options.keepAlive().toNanos();
    this.restNanos =
        group == null
            ? 0
            : Math.min(options.silenceTimeout().toNanos() / 4, 5 * keepAliveNanos / 2);
  }

  HostPort port() {
    return port;
  }

  /** Returns the name of the group; null for main. */
  @Nullable String group() {
    return group;
  }

  EventLoop loop() {
    return Objects.requireNonNull(loops).loop();
  }

  boolean isClosed() {
    return closed;
  }

  /** Returns the latest members of the group. Called by any thread. */
  List<Member> members() {
    return members;
  }

  void setMembers(Members latest) {
    members = List.copyOf(latest.all());
  }

  // ---- starting and closing

  /** Chooses the loop on which the replica stays. */
  EventLoops takeLoop(Consumer<Throwable> onError) {
    loops = group == null ? port.openLoop(onError) : port.takeLoop(group, onError);
    return loops;
  }

  /** Has the port pass on the connections for this group. */
  void open(Network started) {
    network = started;
    port.add(this);
  }

  void failed(Throwable error) {
    Objects.requireNonNull(loops).onError().accept(error);
  }

  void closeTransport() {
    Objects.requireNonNull(network).close();
  }

  /** Leaves the port, and closes all sockets at once. Called by the loop, once. */
  void close() {
    closed = true;
    port.remove(this);
    port.giveBack(Objects.requireNonNull(loops));
    for (Channel socket : List.copyOf(sockets.values())) {
      // From the first handler on, because that of TLS would wait for a peer that does not read.
      ChannelHandlerContext first = socket.pipeline().firstContext();
      var _ = first == null ? socket.close() : first.close();
    }
  }

  // ---- sockets

  /**
   * Returns whether another socket may move to the replica's loop. A loop that hangs cannot close
   * its sockets, and must not collect all descriptors of the host.
   */
  boolean expect() {
    return arrivals.tryAcquire();
  }

  /** Called once for each socket that was {@linkplain #expect expected}. */
  void arrived() {
    arrivals.release();
  }

  /** Gives an accepted socket its handlers. Returns false if the replica is closed. */
  boolean adopt(Channel socket) {
    if (!closed) {
      Objects.requireNonNull(network).accept(socket.pipeline());
    }
    return !closed;
  }

  /** Notes a socket of the replica, accepted or dialled, until it closes. */
  void add(Connection connection, ChannelPipeline pipeline) {
    Channel socket = pipeline.channel();
    if (group != null) {
      socket.config().setWriteBufferWaterMark(WATER_MARK);
    }
    sockets.put(connection, socket);
    socket.closeFuture().addListener(done -> sockets.remove(connection));
  }

  /** Has the log lines of the next handler name the group. */
  void addContext(ChannelPipeline pipeline) {
    if (group != null) {
      pipeline.addLast(new GroupContext(group));
    }
  }

  /** Called when the handshake of an accepted connection has succeeded. */
  void identified(Connection connection) {
    Channel socket = sockets.get(connection);
    if (socket != null) {
      port.reception().identified(socket);
    }
  }

  /** Called when a peer is connected in both directions. Main logs that itself. */
  void connected(NodeId peer) {
    if (group != null) {
      port.links().connected(hostOf(peer));
    }
  }

  void disconnected(NodeId peer, String reason) {
    if (group != null) {
      port.links().disconnected(hostOf(peer), closed ? null : reason);
    }
  }

  // ---- keep-alive frames

  /**
   * Returns whether to check the connections now. While its log stands still, a group has nothing
   * to report (rule N8), and sends only the keep-alive frames that avoid a timeout.
   */
  boolean isCheckDue(LogPosition reached, long now) {
    if (!reached.equals(position)) {
      position = reached;
      movedNanos = now;
    }
    boolean isDue = now - movedNanos <= 2 * keepAliveNanos || now - checkedNanos >= restNanos;
    if (isDue) {
      checkedNanos = now;
    }
    return isDue;
  }

  /** Returns how much longer than a lone node an idle replica may be silent. */
  long restNanos() {
    return restNanos;
  }

  // ---- certificates

  static int hostOf(NodeId replica) {
    return replica.value() % SharedPort.HOST_IDS;
  }

  /**
   * Returns whether a certificate is that of a replica's host. Main also accepts what a lone node
   * accepts, because its peers may be lone nodes with any id.
   */
  boolean isNamedBy(X509Certificate certificate, NodeId replica, Optional<String> address) {
    Tls tls = port.options().tls().orElseThrow();
    int host = hostOf(replica);
    if (host != 0 && port.names().isNamedBy(certificate, NodeId.of(host), address)) {
      return true;
    }
    return group == null
        && replica.value() >= SharedPort.HOST_IDS
        && tls.names().test(certificate, new ClaimedNode(port.cluster(), replica, address));
  }

  /** Returns the URI that the certificate of a replica should have. */
  String uriOf(NodeId replica) {
    int host = hostOf(replica);
    NodeId named = host == 0 ? replica : NodeId.of(host);
    return new ClaimedNode(port.cluster(), named, Optional.empty()).uri();
  }
}
