package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.util.Optional;

/** The result of a handshake. */
public sealed interface HandshakeResult {

  /**
   * The handshake succeeded. The two nodes may exchange messages after this node has {@linkplain
   * Handshake#persistIdentity recorded} the identity of the peer.
   *
   * @param peer the peer
   * @param reply this node's hello on an inbound connection; empty on an outbound one
   */
  record Established(Peer peer, Optional<Frame> reply) implements HandshakeResult {}

  /**
   * This node refuses the peer.
   *
   * @param claimedId the node id in the hello of the peer; a valid id if the refusal is permanent
   * @param refusal the refusal to send before the connection is closed
   */
  record RefusedLocally(int claimedId, Refusal refusal) implements HandshakeResult {}

  /**
   * The peer refuses this node.
   *
   * @param refusal the refusal that the peer sent
   */
  record RefusedByPeer(Refusal refusal) implements HandshakeResult {}
}
