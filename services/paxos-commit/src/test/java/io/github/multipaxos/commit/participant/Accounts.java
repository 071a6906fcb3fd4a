package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;

/** Balances that are never negative. A prepared debit is taken at once, and a credit at commit. */
class Accounts implements Participant<Change, Long> {

  private final Map<String, Long> balances = new TreeMap<>();

  long balance(String account) {
    return balances.getOrDefault(account, 0L);
  }

  private void add(String account, long amount) {
    balances.merge(account, amount, Long::sum);
  }

  @Override
  public Long apply(Change change, Moment at) {
    if (balance(change.account()) + change.amount() >= 0) {
      add(change.account(), change.amount());
    }
    return balance(change.account());
  }

  @Override
  public Vote prepare(Change change, Moment at) {
    if (balance(change.account()) + change.amount() < 0) {
      return Vote.no("insufficient funds");
    }
    add(change.account(), Math.min(change.amount(), 0));
    return Vote.yes();
  }

  @Override
  public void commit(Change change, Moment at) {
    add(change.account(), Math.max(change.amount(), 0));
  }

  @Override
  public void rollback(Change change, Moment at) {
    add(change.account(), -Math.min(change.amount(), 0));
  }

  @Override
  public long digest() {
    return balances.hashCode();
  }

  @Override
  public Snapshot snapshot() {
    Map<String, Long> copy = new TreeMap<>(balances);
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(copy.size());
      for (Map.Entry<String, Long> entry : copy.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeLong(entry.getValue());
      }
    };
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    balances.clear();
    for (int left = in.readInt(); left > 0; left--) {
      balances.put(in.readUTF(), in.readLong());
    }
  }
}
