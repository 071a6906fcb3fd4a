package io.github.multipaxos.examples.counter;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** A running total that is replicated to every node. */
final class Counter implements StateMachine<Long, Long> {
  private long total;

  @Override
  public Long apply(Long amount, Moment at) {
    return total += amount;
  }

  @Override
  public long digest() { // optional: nodes compare it, and a node whose state differs stops
    return total;
  }

  @Override
  public Snapshot snapshot() {
    long captured = total;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    total = new DataInputStream(in).readLong();
  }

  long total() {
    return total;
  }
}
