package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.accounts.TableBank;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import java.io.IOException;

/** This library with commands in the session of a client in the member's process. */
public final class PaxosExec extends PaxosPath {

  @Override
  public String name() {
    return "paxos-exec";
  }

  @Override
  public String settings() {
    return "as paxos-replica, through exec of Replica.client()";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    PaxosHost host = startHost(placement);
    var replica = Replica.builder(new TableBank()).node(host.main()).start();
    return adapter(replica.node(), new OrderClient(replica::client)::driver, host::close);
  }
}
