package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.accounts.Payment;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.client.PaxosClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The one client of an application. It starts with the first load, and serves all later ones. */
final class OrderClient implements ReplicaAdapter {

  private final Supplier<PaxosClient<Payment, ?, ?>> start;
  private @Nullable PaxosClient<Payment, ?, ?> client;

  OrderClient(Supplier<PaxosClient<Payment, ?, ?>> start) {
    this.start = start;
  }

  @Override
  public boolean leads() {
    return false;
  }

  @Override
  public Driver driver(Workload workload) {
    if (client == null) {
      client = start.get();
    }
    return PaxosPath.driver(workload, client::exec);
  }

  @Override
  public void close() {} // the other processes end at the same time, so no session can be closed
}
