package io.github.multipaxos.benchmarks.jgroups;

import io.github.multipaxos.benchmarks.accounts.HandBank;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jgroups.raft.Options;
import org.jgroups.raft.StateMachine;
import org.jspecify.annotations.Nullable;

/** jgroups-raft with the hand-written bank. */
public final class JgroupsBank implements ReplicatedSystem {

  @Override
  public String name() {
    return "jgroups-bank";
  }

  @Override
  public String settings() {
    return "as jgroups, with a hand-written bank of 10,000 accounts";
  }

  @Override
  public boolean reads() {
    return false;
  }

  @Override
  public boolean isComparedWithPaxos() {
    return true;
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws Exception {
    return JgroupsReplica.start(
        placement,
        new Machine(),
        it -> HandBank.commands(it.payloadBytes()),
        Options.create(false));
  }

  private static final class Machine implements StateMachine {
    private final HandBank bank = new HandBank();

    @Override
    public byte @Nullable [] apply(byte[] data, int offset, int length, boolean wantsResult) {
      long balance = bank.apply(HandBank.decode(ByteBuffer.wrap(data, offset, length)));
      return wantsResult ? ByteBuffer.allocate(Long.BYTES).putLong(balance).array() : null;
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
      bank.readFrom(in);
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
      bank.writeTo(out);
    }
  }
}
