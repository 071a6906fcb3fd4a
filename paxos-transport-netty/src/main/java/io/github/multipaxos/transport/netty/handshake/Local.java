package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The identity and settings that this node uses in every handshake.
 *
 * @param identity the identity of this node
 * @param handshake the node's rules
 * @param maxFrameBytes the largest frame body that this node accepts
 * @param names returns whether a certificate belongs to a node; empty if this node does not use TLS
 * @param isActive returns whether a connection with a node has received something recently
 * @param uris returns the URI that the certificate of a node should have; null for a lone node
 */
public record Local(
    Identity identity,
    Handshake handshake,
    int maxFrameBytes,
    Optional<BiPredicate<X509Certificate, NodeId>> names,
    Predicate<NodeId> isActive,
    @Nullable Function<NodeId, String> uris) {

  /** Returns the settings of a transport that is being started. */
  public static Local of(
      Identity self,
      String address,
      PeerMemory peers,
      Transport.Receiver receiver,
      int maxFrameBytes,
      Optional<BiPredicate<X509Certificate, NodeId>> names,
      Predicate<NodeId> isActive) {
    return new Local(
        self, receiver.handshake(self, address, peers), maxFrameBytes, names, isActive, null);
  }

  /** Returns these settings for a replica on a host, whose certificates name hosts. */
  public Local withUris(Function<NodeId, String> ofHosts) {
    return new Local(identity, handshake, maxFrameBytes, names, isActive, ofHosts);
  }

  String uriOf(int node) {
    return uris != null && node > 0
        ? uris.apply(NodeId.of(node))
        : "paxos://" + identity.cluster() + "/" + Integer.toUnsignedString(node);
  }

  NodeId node() {
    return identity.node();
  }
}
