package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Adds numbers, and knows whether it has ever been restored from a snapshot. */
final class Sum implements StateMachine<Long, Long> {
  private long sum;
  private boolean isRestored;

  @Override
  public Long apply(Long amount, Moment at) {
    return sum += amount;
  }

  @Override
  public long digest() {
    return sum;
  }

  @Override
  public Snapshot snapshot() {
    long captured = sum;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sum = new DataInputStream(in).readLong();
    isRestored = true;
  }

  long sum() {
    return sum;
  }

  boolean isRestored() {
    return isRestored;
  }
}
