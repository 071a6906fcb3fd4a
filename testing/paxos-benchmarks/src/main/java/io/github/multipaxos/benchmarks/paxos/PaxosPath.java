package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.accounts.Payment;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Role;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A way for an application's records into this library, to be compared with that of bytes. */
abstract class PaxosPath extends Paxos {

  @Override
  public boolean isComparedWithPaxos() {
    return true;
  }

  @Override
  public boolean reads() {
    return false;
  }

  /** Starts the host of {@code Replica.start}, but with the durability that the run asks for. */
  final PaxosHost startHost(ReplicaPlacement placement) throws IOException {
    return PaxosHost.builder()
        .self(placement.id())
        .members(PaxosReplica.members(placement))
        .data(placement.directory())
        .config(PaxosReplica.config())
        .log(PaxosReplica.log(placement.durability()))
        .transport(network())
        .start();
  }

  static Driver driver(Workload workload, Function<Payment, CompletableFuture<?>> write) {
    Supplier<Payment.Credit> credits =
        Payment.random(workload.payloadBytes(), Payment.CODEC::encode);
    return Driver.ofWrites(workload, () -> write.apply(credits.get()));
  }

  static ReplicaAdapter adapter(
      PaxosNode<?, ?> node, Function<Workload, Driver> drivers, Runnable close) {
    return new ReplicaAdapter() {
      @Override
      public boolean leads() {
        return node.details().role() == Role.LEADER;
      }

      @Override
      public Driver driver(Workload workload) {
        return drivers.apply(workload);
      }

      @Override
      public void close() {
        close.run();
      }
    };
  }
}
