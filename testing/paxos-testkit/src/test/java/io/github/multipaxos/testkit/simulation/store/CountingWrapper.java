package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Stands for sessions: its state is only in snapshots, and must fit that of the store. */
final class CountingWrapper implements StateMachine<Long, Long> {
  private final TableStore store;
  private long count;

  CountingWrapper(TableStore store) {
    this.store = store;
  }

  @Override
  public Long apply(Long command, Moment at) {
    if (count != store.size()) {
      throw new IllegalStateException(
          "the wrapper has seen " + count + " commands, and the store " + store.size());
    }
    count = store.apply(command, at);
    return count;
  }

  @Override
  public Snapshot snapshot() {
    long captured = count;
    Snapshot inner = store.snapshot();
    return out -> {
      new DataOutputStream(out).writeLong(captured);
      inner.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    count = new DataInputStream(in).readLong();
    store.restore(in);
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return store;
  }
}
