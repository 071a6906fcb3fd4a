package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.IOException;

/** This library with records as the commands of a plain node. */
public final class PaxosRecords extends PaxosPath {

  @Override
  public String name() {
    return "paxos-records";
  }

  @Override
  public String settings() {
    return "as paxos, with records of five components through CborCodec";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    var builder = PaxosNode.builder(new Orders(), Order.CODEC);
    PaxosReplica.place(builder, placement, network());
    var node = builder.start();
    return adapter(node, workload -> driver(workload, node::propose), node::close);
  }
}
