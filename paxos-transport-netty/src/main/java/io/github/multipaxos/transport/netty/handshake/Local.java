package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * The identity and settings that this node uses in every handshake.
 *
 * @param identity the identity of this node
 * @param firstMembers returns the initial members of the cluster; see {@link
 *     io.github.multipaxos.spi.Transport.Receiver#firstMembers}
 * @param directories returns the random ids of the voters' data directories
 * @param clusterId returns the id of this node's cluster; 0 if it knows none
 * @param presented receives the cluster id of each peer that is accepted
 * @param supported the highest feature level and command version that this node supports
 * @param used returns the cluster's active feature level and command version, which every peer must
 *     support
 * @param address the advertised {@code host:port} of this node
 * @param maxFrameBytes the largest frame body that this node accepts
 * @param names returns whether a certificate belongs to a node; empty if this node does not use TLS
 */
public record Local(
    Identity identity,
    Supplier<SortedSet<NodeId>> firstMembers,
    Supplier<VoterDirectories> directories,
    LongSupplier clusterId,
    ObjLongConsumer<NodeId> presented,
    Versions supported,
    Supplier<Versions> used,
    String address,
    int maxFrameBytes,
    Optional<BiPredicate<X509Certificate, NodeId>> names) {

  /**
   * Returns the newest wire protocol version that this node supports. The version never exceeds the
   * node's highest supported feature level, so a simulation can imitate an earlier release by
   * lowering that level.
   */
  int version() {
    return Math.min(ProtocolVersion.NEWEST, supported.level());
  }

  SortedSet<NodeId> members() {
    return firstMembers.get();
  }

  NodeId node() {
    return identity.node();
  }
}
