package io.github.multipaxos.spring.boot;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.HostOperations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What this application has of the cluster, whether the starter or the application has made it.
 *
 * @param node the member in this process, or the main group of its host
 * @param clients the clients, embedded or remote
 * @param coordination present if the application has the coordination service
 */
record Connection(
    Optional<PaxosHost> host,
    Optional<Supplier<NodeHealth>> hostHealth,
    Optional<PaxosNode<?, ?>> node,
    List<PaxosClient<?, ?, ?>> clients,
    Optional<Coordination> coordination) {

  static Connection of(
      Optional<PaxosNode<?, ?>> node,
      List<PaxosClient<?, ?, ?>> clients,
      Optional<Coordination> coordination) {
    return new Connection(
        Optional.empty(),
        Optional.empty(),
        node.or(() -> coordination.flatMap(Coordination::endpoint).map(Endpoint::node)),
        clients.isEmpty()
            ? coordination.<PaxosClient<?, ?, ?>>map(Coordination::client).stream().toList()
            : clients,
        coordination);
  }

  static Connection of(PaxosHost host, Optional<Coordination> coordination) {
    return new Connection(
        Optional.of(host),
        Optional.of(HostOperations.health(host)),
        Optional.ofNullable(host.groups().get(PaxosHost.MAIN)),
        List.of(),
        coordination);
  }

  boolean isMember() {
    return host.isPresent() || node.isPresent();
  }

  /** Returns the member, for a property that needs one. */
  PaxosNode<?, ?> nodeFor(String key) {
    return node.orElseThrow(
        () -> new IllegalArgumentException(key + " needs a member in this application; remove it"));
  }

  /** Returns why the host, the node or main group, or else every group has stopped for good. */
  Optional<String> failure() {
    List<PaxosNode<?, ?>> needed =
        node.isPresent() || host.isEmpty()
            ? node.stream().toList()
            : List.copyOf(host.get().groups().values());
    List<String> failures = needed.stream().flatMap(it -> it.details().failure().stream()).toList();
    return host.flatMap(PaxosHost::failure)
        .or(() -> failures.stream().findFirst().filter(it -> failures.size() == needed.size()));
  }

  /** Returns the health of the member, or else that of the clients' sessions. Never blocks. */
  NodeHealth health() {
    if (hostHealth.isPresent()) {
      return hostHealth.get().get();
    } else if (node.isPresent()) {
      return node.get().details().health();
    }
    // A restart does not bring the servers back, so a remote client is always live. Asking opens a
    // session, so each client is asked.
    return clients.stream().filter(it -> it.session().status() != SessionStatus.SAFE).count() == 0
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
    node.map(PaxosNode::details)
        .ifPresent(
            status -> {
              details.put("node", status.identity().node().value());
              details.put("role", status.role().name());
              status.leader().ifPresent(leader -> details.put("leader", leader.value()));
            });
    if (host.isPresent()) {
      Map<String, String> roles = new TreeMap<>();
      host.get().groups().forEach((name, it) -> roles.put(name, it.details().role().name()));
      details.put("groups", roles);
    }
    details.put("reasons", health.reasons());
    List<String> warnings =
        host.<Stream<PaxosNode<?, ?>>>map(it -> it.groups().values().stream())
            .orElseGet(node::stream)
            .flatMap(it -> it.details().warnings().stream())
            .map(NodeWarning::code)
            .distinct()
            .toList();
    if (!warnings.isEmpty()) {
      details.put("warnings", warnings);
    }
    return details;
  }
}
