package io.github.multipaxos.spring.boot;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this application has of the cluster, whether the starter or the application has made it.
 *
 * @param node the member in this process
 * @param client the client, embedded or remote
 * @param coordination present if the cluster runs the coordination service
 */
record Connection(
    Optional<PaxosNode<?, ?>> node,
    Optional<PaxosClient<?, ?, ?>> client,
    Optional<Coordination> coordination) {

  static Connection of(
      Optional<PaxosNode<?, ?>> node,
      Optional<PaxosClient<?, ?, ?>> client,
      Optional<Coordination> coordination) {
    return new Connection(
        node.or(() -> coordination.flatMap(Coordination::endpoint).map(Endpoint::node)),
        client.or(() -> coordination.map(Coordination::client)),
        coordination);
  }

  /** Returns the member, for a property that needs one. */
  PaxosNode<?, ?> nodeFor(String key) {
    return node.orElseThrow(
        () -> new IllegalArgumentException(key + " needs a member in this application; remove it"));
  }

  /** Returns the health of the member, or else that of the client's session. Never blocks. */
  NodeHealth health() {
    if (node.isPresent()) {
      return node.get().details().health();
    }
    // A restart does not bring the servers back, so a remote client is always live.
    return client.map(it -> it.session().status() == SessionStatus.SAFE).orElse(true)
        ? new NodeHealth(true, true, List.of())
        : new NodeHealth(
            true,
            false,
            List.of(
                "no server confirms the session; check paxos.servers, the credentials, and that"
                    + " the cluster has a quorum"));
  }

  /** Returns what the health endpoint shows. */
  Map<String, Object> details(NodeHealth health) {
    Map<String, Object> details = new LinkedHashMap<>();
    node.map(PaxosNode::status)
        .ifPresent(
            status -> {
              details.put("node", status.identity().node().value());
              details.put("role", status.role().name());
              status.leader().ifPresent(leader -> details.put("leader", leader.value()));
            });
    details.put("reasons", health.reasons());
    return details;
  }
}
