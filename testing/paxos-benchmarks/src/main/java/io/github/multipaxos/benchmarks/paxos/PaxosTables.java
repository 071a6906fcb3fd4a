package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.accounts.TableBank;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import java.io.IOException;

/** This library with a {@code TableMachine} and {@code Replica.propose}. */
public final class PaxosTables extends PaxosPath {

  @Override
  public String name() {
    return "paxos-replica";
  }

  @Override
  public String settings() {
    return "records through Replica.propose to a table of 10,000 accounts";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    PaxosHost host = startHost(placement);
    var replica = Replica.builder(new TableBank()).node(host.main()).start();
    return adapter(replica.node(), workload -> driver(workload, replica::propose), host::close);
  }
}
