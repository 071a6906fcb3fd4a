package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.InputStream;

/** A state machine that keeps nothing and allocates nothing, not even a result. */
public class StatelessMachine implements StateMachine<byte[], Boolean> {

  @Override
  public Boolean apply(byte[] command, Moment at) {
    return true;
  }

  @Override
  public Snapshot snapshot() {
    return out -> {};
  }

  @Override
  public void restore(InputStream in) {}
}
