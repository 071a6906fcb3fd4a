package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.MachineAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code TableMachine} in the simulator, which has no place for a failure among the results.
 */
public final class SimulatedTables implements MachineAdapter {

  /** Is called by the {@link java.util.ServiceLoader}. */
  public SimulatedTables() {}

  @Override
  @SuppressWarnings("unchecked") // an adapter keeps the commands and the results
  public <C, R> StateMachine<C, R> around(StateMachine<C, R> machine) {
    return machine instanceof MachineBase<?, ?, ?> own && MachineAccess.of(own).hasTables()
        ? (StateMachine<C, R>) served(own)
        : machine;
  }

  private static <S, C, R> ServedMachine<S, C, R> served(MachineBase<S, C, R> machine) {
    return new ServedMachine<>(machine, MachineAccess.of(machine).types()) {
      @Override
      @SuppressWarnings("NullAway") // any result may be null
      public Object run(C command, @Nullable SessionId session, Moment at) {
        Object reply = super.run(command, session, at);
        return ApplyFailure.failureOf(reply) == null ? reply : null;
      }
    };
  }
}
