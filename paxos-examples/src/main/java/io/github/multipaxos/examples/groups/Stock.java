package io.github.multipaxos.examples.groups;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** The number of items in one warehouse. A command is a delivery; its result is the new stock. */
final class Stock implements StateMachine<Long, Long> {
  private long items;

  @Override
  public Long apply(Long delivered, Moment at) {
    return items += delivered;
  }

  @Override
  public Snapshot snapshot() {
    long captured = items;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    items = new DataInputStream(in).readLong();
  }
}
