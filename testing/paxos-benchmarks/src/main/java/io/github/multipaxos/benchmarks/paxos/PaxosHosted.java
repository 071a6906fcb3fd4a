package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.host.PaxosHost;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Hosts with six groups. A write goes to every group, and the leader is that of the first. */
public final class PaxosHosted extends Paxos {

  private static final int GROUPS = 6;

  @Override
  public String name() {
    return "paxos-hosted";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    PaxosHost host = PaxosGroups.startHost(placement, network());
    List<PaxosReplica> groups =
        PaxosGroups.startGroups(host, PaxosGroups.names(GROUPS), event -> {});
    return new ReplicaAdapter() {
      @Override
      public boolean leads() {
        return groups.get(0).leads();
      }

      @Override
      public Driver driver(Workload workload) {
        byte[] payload = workload.payload();
        return Driver.ofWrites(
            workload,
            () ->
                CompletableFuture.allOf(
                    groups.stream()
                        .map(group -> group.node().propose(payload))
                        .toArray(CompletableFuture<?>[]::new)));
      }

      @Override
      public void close() {
        host.close();
      }
    };
  }
}
