package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.util.Collections;
import java.util.SortedSet;

/**
 * The node as its handshake sees it. The handshake calls it past every wrapper of the transport, on
 * any thread. No method blocks. The defaults are those of a node that knows nothing yet.
 */
public interface LocalNode extends Transport.Receiver {

  /** Returns the node for which a handshake speaks. */
  static LocalNode of(Handshake handshake) {
    return ((HandshakeRules) handshake).node();
  }

  @Override
  default Handshake handshake(Identity self, String address, PeerMemory peers) {
    return new HandshakeRules(self, address, peers, this);
  }

  /** Returns the highest ballot and slot that are durable in this node's log (rule N8). */
  default LogPosition position() {
    return LogPosition.NONE;
  }

  /** Returns the initial members of the cluster; empty if this node joined later (rule N5). */
  default SortedSet<NodeId> firstMembers() {
    return Collections.emptySortedSet();
  }

  /** Returns the incarnations of the voters' data directories, where known (rule N9). */
  default VoterDirectories directories() {
    return VoterDirectories.NONE;
  }

  /**
   * Returns whether this node's configuration names its data directory as that of a voter. A peer
   * that knows another directory under this node's id then lags behind (rule N10), and its refusal
   * is not reported as {@link #rejected}.
   */
  default boolean isNamedVoter() {
    return false;
  }

  /** Returns the id of this node's cluster; 0 if it knows none (rule N11). */
  default long clusterId() {
    return 0;
  }

  /** Returns the newest level and command version that this node supports. */
  default Versions supported() {
    return new Versions(Versions.NEWEST_LEVEL, 1);
  }

  /** Returns the cluster's level and command version, as far as this node knows (rule M11). */
  default Versions used() {
    return Versions.FIRST;
  }

  /**
   * Called with the id that a peer has sent, or with 0, once the peer is accepted, and before it is
   * stored. A joining node adopts the first id, so {@link #clusterId} may change. No other peer is
   * checked between reading {@code clusterId} and this call.
   */
  default void presented(NodeId peer, long clusterId) {}

  /**
   * Called when a voter is accepted whose configuration names this node's data directory as that of
   * a voter too (rule N12).
   */
  default void namedBy(NodeId peer) {}

  /**
   * Called when a peer has durably recorded this node's identity and boot count, and has never seen
   * another directory under this node's id. Called before {@link #connected}, possibly several
   * times.
   */
  default void confirmed(NodeId peer) {}

  /**
   * Called when a peer rejects this node permanently: it has seen this node's id with another data
   * directory or with a newer state of this one (rule N3), or this node does not support the
   * cluster's versions (rule M11). The node stops, except that a voter may ignore a non-voter. The
   * rejection of a copy has already been passed to {@link PeerMemory#reject}.
   *
   * <p>Not called if the peer's own data directory differs from the one that this node has recorded
   * for it, because that peer may belong to another cluster (rule N7).
   *
   * @param detail a sentence from the peer that says what happened and what to do
   */
  default void rejected(NodeId peer, String detail) {}

  /**
   * Called when a peer with the same cluster name has reached this node, but knows another data
   * directory under this node's id. Either the peer belongs to another cluster (rule N7), or this
   * node has lost its directory; the node decides whether it stops (rule N13). May be called for
   * each attempt of the peer, which need not be a member.
   *
   * @param expected the incarnation of the directory that the peer knows
   * @param firstMembers the peer's {@link #firstMembers}
   * @param directories the peer's {@link #directories}
   */
  default void mistaken(
      NodeId peer, long expected, SortedSet<NodeId> firstMembers, VoterDirectories directories) {}
}
