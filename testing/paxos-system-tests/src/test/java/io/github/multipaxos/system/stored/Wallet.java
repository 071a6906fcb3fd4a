package io.github.multipaxos.system.stored;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.commit.participant.Participant;
import io.github.multipaxos.commit.participant.Vote;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** A participant of atomic commit. A prepared amount is promised until its branch ends. */
final class Wallet implements Participant<Long, String> {

  private long balance;
  private long promised;

  @Override
  public String apply(Long amount, Moment at) {
    balance += amount;
    return "balance " + balance + ", promised " + promised;
  }

  @Override
  public Vote prepare(Long amount, Moment at) {
    promised += amount;
    return Vote.yes();
  }

  @Override
  public void commit(Long amount, Moment at) {
    promised -= amount;
    balance += amount;
  }

  @Override
  public void rollback(Long amount, Moment at) {
    promised -= amount;
  }

  @Override
  public Snapshot snapshot() {
    long[] values = {balance, promised};
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(values[0]);
      data.writeLong(values[1]);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    balance = data.readLong();
    promised = data.readLong();
  }
}
