package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The identity and settings that this node uses in every handshake.
 *
 * @param identity the identity of this node
 * @param handshake the node's rules
 * @param version the newest wire protocol version that this node supports
 * @param maxFrameBytes the largest frame body that this node accepts
 * @param names returns whether a certificate belongs to a node; empty if this node does not use TLS
 * @param isActive returns whether a connection with a node has received something recently
 */
public record Local(
    Identity identity,
    Handshake handshake,
    int version,
    int maxFrameBytes,
    Optional<BiPredicate<X509Certificate, NodeId>> names,
    Predicate<NodeId> isActive) {

  /**
   * Returns the settings of a transport that is being started. Its wire protocol version never
   * exceeds the node's highest supported feature level, so a simulation can imitate an earlier
   * release by lowering that level.
   */
  @SuppressWarnings("deprecation") // the level is needed before the first greeting
  public static Local of(
      Identity self,
      String address,
      PeerMemory peers,
      Transport.Receiver receiver,
      int maxFrameBytes,
      Optional<BiPredicate<X509Certificate, NodeId>> names,
      Predicate<NodeId> isActive) {
    int version = Math.min(ProtocolVersion.NEWEST, receiver.supported().level());
    return new Local(
        self, receiver.handshake(self, address, peers), version, maxFrameBytes, names, isActive);
  }

  NodeId node() {
    return identity.node();
  }
}
