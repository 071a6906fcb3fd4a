package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.handshake.Peer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Manages the two connections with one peer: this node sends on the one that it opened, and
 * receives on the one that the peer opened. The peer counts as connected while both exist and lead
 * to the same peer process. If one connection is missing, no messages are sent on the other one.
 * Otherwise a peer could receive the heartbeats of a leader but not send messages to it: the peer
 * would follow that leader, and lose every proposal that it forwards.
 *
 * <p>All methods are called by the event loop, except for {@link #traffic} and {@link #problem}.
 */
final class PeerLink {

  private static final Logger LOG = AsyncLogger.of(PeerLink.class);

  private static final ConnectionProblem ONE_WAY =
      new ConnectionProblem(
          Kind.UNREACHABLE,
          "it accepts connections of this node, but opens none; check that it can reach the address"
              + " of this node");

  private final NodeId node;
  private final SendQueue queue;
  private final Transport.Receiver receiver;
  private final @Nullable Seat seat;
  private final TrafficCounter traffic = new TrafficCounter();
  private @Nullable Connection dialled;
  private @Nullable Connection accepted;
  private boolean connected;
  private boolean mayBeGone; // it was connected, and has neither answered nor timed out since
  private boolean isRedialRefused;
  private volatile @Nullable ConnectionProblem problem;
  private volatile @Nullable ConnectionProblem permanentRefusal;

  PeerLink(NodeId node, SendQueue queue, Transport.Receiver receiver, @Nullable Seat seat) {
    this.node = node;
    this.queue = queue;
    this.receiver = receiver;
    this.seat = seat;
  }

  /** Registers the outbound connection after its handshake. */
  void dialled(Connection connection, Peer peer) {
    permanentRefusal = null;
    mayBeGone = false;
    connection.setTrafficCounter(traffic);
    replace(dialled, "replaced by a newer connection");
    dialled = connection;
    if (isOther(accepted, peer)) {
      replace(accepted, "the node was restarted");
      accepted = null;
    }
    update(connection, "the node was restarted");
  }

  /**
   * Reports an {@link Error} that was thrown while handling a connection to the peer. The local
   * node then stops.
   */
  void failed(Throwable error) {
    receiver.failed(error);
  }

  /**
   * Adds a connection that the peer opened. Closes any earlier inbound connection, because a peer
   * reconnects only after it has lost that one. However, an earlier TLS connection from the same
   * peer process stays open: the peer may be replacing it only to authenticate again, so it may
   * still hold unread messages.
   *
   * @return the earlier connection if it stays open, or null
   */
  @Nullable Connection accepted(Connection connection, Peer peer) {
    connection.setTrafficCounter(traffic);
    permanentRefusal = null;
    mayBeGone = false;
    Connection earlier = accepted;
    boolean isRenewed = earlier != null && earlier.tls() != null && !isOther(earlier, peer);
    if (!isRenewed) {
      replace(earlier, "replaced by a newer connection");
    }
    accepted = connection;
    if (isOther(dialled, peer)) {
      replace(dialled, "the node was restarted");
      dialled = null;
    }
    update(connection, "the node was restarted");
    return isRenewed ? earlier : null;
  }

  private static void replace(@Nullable Connection old, String detail) {
    if (old != null) {
      old.close(CloseReason.Kind.REPLACED, detail);
    }
  }

  private static boolean isOther(@Nullable Connection connection, Peer peer) {
    return connection != null
        && (connection.peer() == null || !peer.isSameProcess(connection.peer()));
  }

  /** Removes a closed connection, if it is the current inbound or outbound connection. */
  void closed(Connection connection, CloseReason reason) {
    if (reason.kind() == CloseReason.Kind.TIMED_OUT) {
      mayBeGone = false; // silence has many causes
    }
    if (connection == dialled) {
      dialled = null;
    } else if (connection == accepted) {
      accepted = null;
    }
    update(connection, reason.detail());
    reportIfGone();
  }

  /** Returns whether a refused redial would suggest that the peer's process has ended. */
  boolean mayBeGone() {
    return mayBeGone;
  }

  /** Takes the result of the first attempt after the outbound connection has closed. */
  void redialFailed(boolean isRefused) {
    if (dialled == null) {
      isRedialRefused = isRefused;
      reportIfGone();
    }
  }

  /** Waits for the inbound connection too, whose last messages would revoke the hint. */
  private void reportIfGone() {
    if (mayBeGone && isRedialRefused && dialled == null && accepted == null) {
      mayBeGone = false;
      receiver.gone(node);
    }
  }

  /**
   * Returns whether either connection has received anything in the last {@code nanos} nanoseconds.
   */
  boolean hasReceivedWithin(long nanos) {
    return (dialled != null && dialled.hasReceivedWithin(nanos))
        || (accepted != null && accepted.hasReceivedWithin(nanos));
  }

  /** Returns the bytes sent to and received from the peer. Called by any thread. */
  Traffic traffic() {
    return traffic.read();
  }

  /** Records why this node could not connect to the peer. */
  void setProblem(ConnectionProblem found) {
    problem = found;
  }

  /**
   * Records that this node has permanently refused the peer. The refused process stops, so later
   * attempts find the peer unreachable; {@link #problem} reports the refusal instead, until a
   * handshake succeeds. Ignored while a connection is open, because the refused process is then not
   * the peer.
   */
  void refusedPermanently(String detail) {
    if (dialled == null && accepted == null) {
      permanentRefusal = new ConnectionProblem(Kind.REFUSED, detail);
    }
  }

  /**
   * Returns why the peer is not connected; empty if it is connected, or if no connection attempt
   * has completed yet. Called by any thread.
   */
  Optional<ConnectionProblem> problem() {
    Optional<ConnectionProblem> latest = Optional.ofNullable(problem);
    return latest
        .filter(ConnectionProblem::isRefusal)
        .or(() -> Optional.ofNullable(permanentRefusal))
        .or(() -> latest);
  }

  /** Returns whether the peer has a connection open to this node. */
  boolean hasAccepted() {
    return accepted != null;
  }

  /** Closes connections that have timed out, and sends keep-alive frames on the others. */
  void check() {
    if (dialled != null) {
      dialled.check();
    }
    if (accepted != null) {
      accepted.check();
    }
  }

  /**
   * Closes the connections of a peer that does not support the cluster's active feature level and
   * command version (rule M11). When the peer connects again, it is refused and learns the reason.
   * If the peer stayed connected, it would wait forever for messages that its wire protocol version
   * cannot carry.
   */
  void recheck() {
    if (dialled != null) {
      dialled.recheck();
    }
    if (accepted != null) {
      accepted.recheck();
    }
  }

  /** Closes both connections. */
  void close() {
    mayBeGone = false;
    if (dialled != null) {
      dialled.close(CloseReason.Kind.CLOSED, "this node closes");
    }
    if (accepted != null) {
      accepted.close(CloseReason.Kind.CLOSED, "this node closes");
    }
  }

  /**
   * Reports the peer as connected once both the inbound and the outbound connection are open, and
   * as disconnected once one of them is missing.
   */
  private void update(Connection changed, String reason) {
    boolean both = dialled != null && accepted != null;
    if (both) {
      mayBeGone = true;
      isRedialRefused = false;
    }
    if (dialled != null) {
      problem = both ? null : ONE_WAY;
    } else if (connected) {
      problem = new ConnectionProblem(Kind.UNREACHABLE, reason);
    }
    if (both && !connected) {
      connected = true;
      LOG.debug("connected peer={} remote={}", node, dialled.remote());
      queue.open();
      if (seat != null) {
        seat.connected(node);
      }
      receiver.connected(node);
    } else if (!both && connected) {
      connected = false;
      LOG.debug("disconnected peer={} remote={} reason=\"{}\"", node, changed.remote(), reason);
      queue.close();
      if (seat != null) {
        seat.disconnected(node, reason);
      }
      receiver.disconnected(node, reason);
    }
  }
}
