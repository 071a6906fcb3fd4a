package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A state machine whose state tells which commands it has applied. */
final class Ledger implements StateMachine<Long, Ledger.State> {

  private final Consumer<State> observer;
  private State state = new State(0, 0);

  /**
   * A state of the machine.
   *
   * @param commands how many commands were applied
   * @param hash the hash of these commands
   */
  record State(long commands, long hash) {}

  /** Creates a machine that tells {@code observer} every state that it reaches. */
  Ledger(Consumer<State> observer) {
    this.observer = observer;
  }

  State state() {
    return state;
  }

  @Override
  public State apply(Long command, Moment at) {
    enter(new State(state.commands() + 1, 31 * state.hash() + command));
    return state;
  }

  private void enter(State next) {
    state = next;
    observer.accept(next);
  }

  @Override
  public Snapshot snapshot() {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    bytes.putLong(state.commands()).putLong(state.hash());
    return out -> out.write(bytes.array());
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    enter(new State(data.readLong(), data.readLong()));
  }
}
