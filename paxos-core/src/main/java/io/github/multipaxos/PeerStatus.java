package io.github.multipaxos;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Traffic;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a node knows about another member of its cluster.
 *
 * @param address {@code host:port}; empty if this node does not know it
 * @param isConnected whether this node can exchange messages with the member. On the leader, it is
 *     false for a voter that has not answered for some seconds, even if its connection is open. Its
 *     problem then has the kind {@code UNREACHABLE}, and {@link NodeDetails#isSilent} tells it from
 *     a voter that is
 * @param problem why the member is not connected; empty if it is, or if the reason is not known
 * @param behind the member's lag in chosen slots, as of its last response. Known only on the
 *     leader, and only for members that have responded within the last election timeout
 * @param traffic how much data this node has exchanged with the member since this node started
 */
public record PeerStatus(
    String address,
    boolean isConnected,
    Optional<ConnectionProblem> problem,
    OptionalLong behind,
    Traffic traffic) {

  /**
   * Returns whether either this node or the member refuses the connection. A refusal means that the
   * handshake was rejected, so an operator must correct the configuration or the data directory. A
   * permanent refusal stops the member, and is reported until the member connects.
   */
  public boolean isRefused() {
    return problem.filter(ConnectionProblem::isRefusal).isPresent();
  }

  /**
   * Returns why the member is not connected, as a sentence with its id and address; empty if the
   * member is connected, or if the reason is not known.
   *
   * @param node the id of the member
   */
  public Optional<String> describeProblem(NodeId node) {
    return problem.map(it -> it.describe(name(node)));
  }

  /** Returns the id with the address, as in {@code node 2 (host-b:7001)}. */
  String name(NodeId node) {
    return "node " + node + (address.isEmpty() ? "" : " (" + address + ")");
  }
}
