package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.wrapper.MachineAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.ServiceLoader;

/** The application's state machine within the sessions that an endpoint puts around it. */
final class ServedMachine<C, R> implements StateMachine<SessionRequest<C>, SessionResponse<R>> {

  private static final Optional<MachineAdapter> ADAPTER =
      ServiceLoader.load(MachineAdapter.class, MachineAdapter.class.getClassLoader()).findFirst();

  private final OwningStateMachine<C, R> own;
  private final OwningSessions<C, R> sessions;

  ServedMachine(OwningStateMachine<C, R> own) {
    this.own = own;
    // The results of the reference are checked with the codec, so sessions need none.
    Codec<R> results =
        Codec.of(
            result -> new byte[0],
            bytes -> {
              throw new IllegalStateException("simulated clients repeat no command");
            });
    this.sessions =
        new OwningSessions<>(
            (OwningStateMachine<C, R>) adapted(own), results, SessionLimits.defaults());
  }

  OwningStateMachine<C, R> own() {
    return own;
  }

  long nextDeadlineMillis() {
    return sessions.nextDeadlineMillis();
  }

  @Override
  public SessionResponse<R> apply(SessionRequest<C> request, Moment at) {
    return sessions.apply(request, at);
  }

  @Override
  public Snapshot snapshot() {
    return sessions.snapshot();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sessions.restore(in);
  }

  @Override
  public long digest() {
    return sessions.digest();
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return own.innermost();
  }

  private static <C, R> StateMachine<C, R> adapted(StateMachine<C, R> machine) {
    return ADAPTER.map(it -> it.around(machine)).orElse(machine);
  }
}
