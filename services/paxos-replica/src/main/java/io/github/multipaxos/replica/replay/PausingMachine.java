package io.github.multipaxos.replica.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.logic.EncodesQueries;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.cluster.PausingClock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stops the clock of a test's cluster while the application works, so that a breakpoint there
 * causes no timeout and no election.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
final class PausingMachine<S, C, R> extends ServedMachine<S, C, R> implements EncodesQueries {

  private final PausingClock clock;

  PausingMachine(ReplicaMachine<S, C, R> machine, PausingClock clock) {
    super(machine, MachineTypes.of(machine));
    this.clock = clock;
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    return clock.during(() -> super.run(command, session, at));
  }

  @Override
  public <T> T read(Function<? super S, ? extends T> query) {
    return clock.during(() -> super.read(query));
  }

  @Override
  public void onTime(Moment at) {
    pause(() -> super.onTime(at));
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    pause(() -> super.onSessionEnd(session, hasExpired, at));
  }

  private void pause(Runnable call) {
    var _ =
        clock.during(
            () -> {
              call.run();
              return call;
            });
  }
}
