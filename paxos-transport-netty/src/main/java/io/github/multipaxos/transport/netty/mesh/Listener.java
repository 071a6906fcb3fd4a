package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles the connections that this node accepts, and delivers the messages received on them to
 * this node once the handshake has succeeded. The number of connections without a completed
 * handshake is limited.
 *
 * <p>All methods are called by the event loop.
 */
final class Listener implements ConnectionEvents {

  /**
   * The maximum number of connections without a completed handshake. The limit is more than a
   * cluster needs, but low enough to keep memory use small.
   */
  static final int MAX_UNIDENTIFIED = 64;

  private final PeerTable peers;
  private final Transport.Receiver receiver;
  private final ReadGate gate;
  private final RateLimitedLog log;
  private final @Nullable Seat seat;
  private final Set<Connection> unidentified = new LinkedHashSet<>();
  private final Map<Connection, Connection> renewed = new HashMap<>(); // new connection to old one
  private boolean closed;

  Listener(
      PeerTable peers,
      Transport.Receiver receiver,
      ReadGate gate,
      RateLimitedLog log,
      @Nullable Seat seat) {
    this.peers = peers;
    this.receiver = receiver;
    this.gate = gate;
    this.log = log;
    this.seat = seat;
  }

  /**
   * Registers a connection that was just accepted. If too many connections have not completed their
   * handshake, the oldest of them is closed. This rarely affects a real peer, even during a
   * connection flood, because a peer completes its handshake quickly.
   */
  Connection register(Connection accepted) {
    if (unidentified.size() >= MAX_UNIDENTIFIED) {
      Iterator<Connection> oldest = unidentified.iterator();
      Connection evicted = oldest.next();
      oldest.remove();
      evicted.close(
          CloseReason.Kind.EVICTED,
          "more than " + MAX_UNIDENTIFIED + " connections without a handshake");
    }
    unidentified.add(accepted);
    return accepted;
  }

  @Override
  public void errorThrown(Throwable error) {
    receiver.failed(error);
  }

  @Override
  public void refusedPermanently(NodeId peer, String detail) {
    PeerState state = peers.get(peer);
    if (state != null) {
      state.link().refusedPermanently(detail);
    }
  }

  @Override
  public void established(Connection connection, Peer peer) {
    unidentified.remove(connection);
    if (seat != null) {
      seat.identified(connection);
    }
    if (closed) {
      connection.close(CloseReason.Kind.CLOSED, "this node closes");
      return;
    }
    Optional<PeerState> known = peers.getOrAddGuest(peer);
    if (known.isEmpty()) {
      connection.close(
          CloseReason.Kind.REFUSED,
          "node "
              + peer.node()
              + " is not a member, and "
              + (peer.address().isEmpty()
                  ? "does not say where it listens"
                  : PeerTable.MAX_GUESTS + " other such nodes are connected"));
      return;
    }
    gate.add(connection);
    Connection earlier = known.get().link().accepted(connection, peer);
    if (earlier != null) {
      closeRenewed(earlier);
      renewed.put(connection, earlier);
    }
    known.get().dialler().retryNow();
  }

  @Override
  public void received(Connection connection, Frame frame) throws MalformedFrameException {
    Peer peer = connection.peer();
    if (peer != null && frame instanceof Frame.MessageFrame carrier) {
      if (!renewed.isEmpty()) {
        closeRenewed(connection);
      }
      long mark = gate.mark();
      if (!receiver.receive(peer.node(), carrier.message())) {
        gate.pause(mark);
      }
    } else if (frame instanceof Refusal refusal) {
      connection.close(CloseReason.Kind.REFUSED_BY_PEER, refusal.detail());
    } else if (!(frame instanceof Frame.Alive)) {
      throw new MalformedFrameException("a second hello");
    }
  }

  /**
   * Closes the connection that {@code newer} replaces. A peer sends messages on the newer
   * connection only after it has closed the earlier one. The first message on {@code newer}
   * therefore proves that the earlier connection is dead, even if its socket still looks open.
   */
  private void closeRenewed(Connection newer) {
    Connection earlier = renewed.remove(newer);
    if (earlier != null) {
      earlier.close(CloseReason.Kind.REPLACED, "replaced by a newer connection");
    }
  }

  @Override
  public void writable(Connection connection) {
    // Nothing to send: this node sends messages only on outbound connections.
  }

  @Override
  public void closed(Connection connection, CloseReason reason) {
    unidentified.remove(connection);
    closeRenewed(connection);
    gate.remove(connection);
    Peer peer = connection.peer();
    PeerState state = peer == null ? null : peers.get(peer.node());
    if (state != null) {
      state.link().closed(connection, reason);
      peers.onInboundClosed(peer.node());
    }
    report(connection, peer, reason);
  }

  /**
   * Logs connections that were closed for an unusual reason. {@link PeerLink} reports ordinary
   * disconnects and reconnects.
   */
  private void report(Connection connection, @Nullable Peer peer, CloseReason reason) {
    boolean isExpected =
        switch (reason.kind()) {
          case REPLACED, CLOSED, LOST -> true; // health checks connect and close, too
          case TIMED_OUT -> peer != null;
          case MALFORMED, REFUSED, REFUSED_BY_PEER, STRANGER, HANDSHAKE_TIMEOUT, EVICTED, FAILED ->
              false;
        };
    if (!isExpected) {
      String who = peer == null ? "unknown" : peer.node().toString();
      log.closed(
          reason,
          reason.kind() + " from " + who,
          "closes a connection peer="
              + who
              + " remote="
              + connection.remote()
              + " reason=\""
              + reason.detail()
              + "\""
              + nextStep(reason.kind()));
    }
  }

  private static String nextStep(CloseReason.Kind kind) {
    return switch (kind) {
      case REFUSED, REFUSED_BY_PEER, STRANGER -> ""; // part of the reason
      default -> "; if this repeats, check the network and which program uses this address";
    };
  }

  /** Closes the connections without a completed handshake, and refuses new ones. */
  void close() {
    closed = true;
    Set.copyOf(unidentified).forEach(c -> c.close(CloseReason.Kind.CLOSED, "this node closes"));
  }
}
