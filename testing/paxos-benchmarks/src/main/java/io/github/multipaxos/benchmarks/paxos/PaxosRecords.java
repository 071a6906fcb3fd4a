package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.benchmarks.accounts.Payment;
import io.github.multipaxos.benchmarks.paxos.Order.Receipt;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.codec.CborSnapshots;
import java.io.IOException;
import java.io.InputStream;

/** This library with records as the commands of a plain node. */
public final class PaxosRecords extends PaxosPath {

  @Override
  public String name() {
    return "paxos-records";
  }

  @Override
  public String settings() {
    return "as paxos, with records of four components through CborCodec";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    var builder = PaxosNode.builder(new Counter(), Payment.CODEC);
    PaxosReplica.place(builder, placement, network());
    var node = builder.start();
    return adapter(node, workload -> driver(workload, node::propose), node::close);
  }

  /** Counts commands, and has no digest, like the state machine of {@code paxos}. */
  private static final class Counter implements StateMachine<Payment, Receipt> {
    private final CborSnapshots<Receipt> snapshots = CborSnapshots.of(Receipt.class);
    private long count;

    @Override
    public Receipt apply(Payment command, Moment at) {
      return new Receipt(++count);
    }

    @Override
    public Snapshot snapshot() {
      return snapshots.capture(new Receipt(count));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = snapshots.restore(in).number();
    }
  }
}
