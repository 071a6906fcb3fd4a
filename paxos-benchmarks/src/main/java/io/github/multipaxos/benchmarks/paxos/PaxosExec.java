package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.member.Endpoint;
import java.io.IOException;

/** This library with commands in the session of a client in the member's process. */
public final class PaxosExec extends PaxosPath {

  @Override
  public String name() {
    return "paxos-exec";
  }

  @Override
  public String settings() {
    return "records through exec of one embedded client, with defaults";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    var endpoint =
        Endpoint.start(
            Orders.SERVICE, new Orders(), node -> PaxosReplica.place(node, placement, network()));
    return adapter(endpoint.node(), new OrderClient(endpoint::client)::driver, endpoint::close);
  }
}
