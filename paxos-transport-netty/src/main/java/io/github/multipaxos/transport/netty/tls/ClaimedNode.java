package io.github.multipaxos.transport.netty.tls;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;

/**
 * The node that a peer claims to be.
 *
 * @param cluster the cluster of both nodes
 * @param node the id that the peer claims, or the id that this node dialled
 * @param host the host of that node in the member list; empty if it is not a member. In a fleet, a
 *     certificate that is refused is tried again with {@code *} for the first label
 */
public record ClaimedNode(ClusterId cluster, NodeId node, Optional<String> host) {

  /** Returns the URI that names the node in a certificate: {@code paxos://CLUSTER/NODE}. */
  public String uri() {
    return "paxos://" + cluster + "/" + node;
  }
}
