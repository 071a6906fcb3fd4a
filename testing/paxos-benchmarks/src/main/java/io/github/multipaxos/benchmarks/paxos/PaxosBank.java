package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.benchmarks.accounts.HandBank;
import io.github.multipaxos.benchmarks.accounts.Payment;
import io.github.multipaxos.benchmarks.accounts.Payment.Credit;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

/** A plain node with the hand-written bank. It is the yardstick for tables. */
public final class PaxosBank extends PaxosPath {

  public static final String NAME = "paxos-bank";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String settings() {
    return "as paxos, with a hand-written bank of 10,000 accounts";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    var builder = PaxosNode.builder(new Machine(), Codec.of(HandBank::encode, HandBank::decode));
    PaxosReplica.place(builder, placement, network());
    var node = builder.start();
    return adapter(
        node,
        workload -> {
          Supplier<Credit> credits = Payment.random(workload.payloadBytes(), HandBank::encode);
          return Driver.ofWrites(workload, () -> node.propose(credits.get()));
        },
        node::close);
  }

  private static final class Machine implements StateMachine<Credit, Long> {
    private final HandBank bank = new HandBank();

    @Override
    public Long apply(Credit command, Moment at) {
      return bank.apply(command);
    }

    @Override
    public Snapshot snapshot() {
      HandBank copy = bank.copy();
      return out -> copy.writeTo(new DataOutputStream(out));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      bank.readFrom(new DataInputStream(in));
    }
  }
}
