package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.timing.RequestTimes;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RecordMachine} as its endpoint runs it: a refusal becomes a result, nothing of the live
 * state leaves, and a large state gets a digest. The machine may be a proxy, so this class uses
 * only its public and protected methods.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
class ServedMachine<S, C, R>
    implements ServiceMachine<C, Object, Object>,
        Sampler.Owner,
        RequestTimes.Owner,
        Wrapper.Adapter {

  private final RecordMachine<S, C, R> machine;
  private final CborState<S> type;
  private final Results results;
  private final TimedRequests timed;
  private final Runner<S, C> runner;
  private final boolean decidesRenewals;
  private final boolean limitsResults;
  private boolean isInTest;

  ServedMachine(RecordMachine<S, C, R> machine, MachineTypes<S, C, R> types) {
    this.machine = machine;
    this.type = types.state();
    this.results = types.results();
    this.timed = new TimedRequests(types.requests(), /* hasPool= */ types.tables() != null);
    this.runner =
        machine instanceof TableMachine<S, C, R> tables
            ? new TableRunner<>(tables, types, this::ownDigest, timed)
            : new RecordRunner<>(machine, type, this::ownDigest, timed);
    this.decidesRenewals = overrides(machine, "mayRenew", SessionId.class, Moment.class);
    this.limitsResults = overrides(machine, "maxCachedResultBytes", Moment.class);
  }

  /** The default of a hook reads no state, so it needs no transaction. A proxy overrides all. */
  private static boolean overrides(Object machine, String hook, Class<?>... parameters) {
    try {
      return machine.getClass().getMethod(hook, parameters).getDeclaringClass()
          != OwningStateMachine.class;
    } catch (NoSuchMethodException | LinkageError e) { // Another method may name a missing class.
      return true;
    }
  }

  /** Returns a machine for the simulator, which has no place for a failure among the results. */
  static <S, C, R> ServedMachine<S, C, R> simulated(TableMachine<S, C, R> machine) {
    return new ServedMachine<>(machine, machine.types()) {
      @Override
      @SuppressWarnings("NullAway") // any result may be null
      Object run(C command, @Nullable SessionId session, Moment at) {
        Object reply = super.run(command, session, at);
        return ApplyFailure.failureOf(reply) == null ? reply : null;
      }
    };
  }

  @Override
  public final Sampler sampler() {
    return runner.sampler();
  }

  @Override
  public final RequestTimes requestTimes() {
    return timed.times();
  }

  final RecordMachine<S, C, R> machine() {
    return machine;
  }

  @SuppressWarnings("unchecked") // its codec of results carries refusals too
  final Service<C, Object, Object> service() {
    return (Service<C, Object, Object>) machine.service();
  }

  final Runner<S, C> runner() {
    return runner;
  }

  /** Starts the replica of a test, which leaves no files if that fails. */
  final Replica<S, C, R> startInTest(SessionLimits limits, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    isInTest = true;
    try {
      return new Replica<>(this, limits, place, null);
    } catch (IOException | RuntimeException | Error e) {
      closeFiles();
      throw e;
    }
  }

  /** Returns false in a test, which decides itself when the steps of migrations run. */
  final boolean migratesByItself() {
    return !isInTest;
  }

  /** Deletes the temporary files of a test. */
  void closeFiles() {
    runner.closeFiles();
  }

  @Override
  public final Object apply(C command, Moment at) {
    return run(command, null, at);
  }

  @Override
  public final Object apply(C command, SessionId session, Moment at) {
    return run(command, session, at);
  }

  /**
   * Returns the result of a command, its {@code RefusedException}, an {@link ApplyFailure} or an
   * {@link UncopiedResult}.
   */
  Object run(C command, @Nullable SessionId session, Moment at) {
    Object reply = runner.run(command, session, at);
    timed.onCommand(command, reply);
    return reply;
  }

  <T> T read(Function<? super S, ? extends T> query) {
    return runner.read(() -> type.detach(query.apply(machine.state())));
  }

  /** Runs the function of a {@code Replica.read}. */
  final <T> T readTimed(Function<? super S, ? extends T> query) {
    return timed.read(() -> read(query));
  }

  @Override
  public final Object query(C query, Moment at) {
    return timed.query(query, () -> results.reply(query, read(state -> machine.query(query, at))));
  }

  @Override
  public void onTime(Moment at) {
    runner.onTime(at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    runner.onSessionEnd(session, hasExpired, at);
  }

  /** Returns the digest of the present state, for snapshots. The node asks the sampler. */
  @Override
  public final long digest() {
    long own = ownDigest();
    return own == StateComparison.LARGE ? NO_DIGEST : own;
  }

  long ownDigest() {
    return machine.digest();
  }

  @Override
  public final int digestOnlyVersion() {
    return machine.digestOnlyVersion() + type.digestVersion();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    machine.restore(in);
  }

  @Override
  public final Snapshot snapshot() {
    return machine.snapshot();
  }

  @Override
  public final Feed<Object> feed() {
    return machine.feed();
  }

  @Override
  public final boolean isEssentialWatch(String prefix) {
    return machine.isEssentialWatch(prefix);
  }

  @Override
  public final boolean mayRenew(SessionId session, Moment at) {
    return decidesRenewals
        ? runner.read(() -> machine.mayRenew(session, at))
        : machine.mayRenew(session, at);
  }

  @Override
  public final long maxCachedResultBytes(Moment at) {
    if (runner instanceof TableRunner<S, C> tables) {
      tables.store().checkIntact(); // The session catches all while it encodes a result.
    }
    return limitsResults
        ? runner.read(() -> machine.maxCachedResultBytes(at))
        : machine.maxCachedResultBytes(at);
  }

  @Override
  public final long nextDeadlineMillis() {
    return runner.nextDeadlineMillis();
  }

  @Override
  public final int digestVersion() {
    return machine.digestVersion();
  }

  @Override
  public int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  @Override
  public final StateMachine<?, ?> innermost() {
    return machine.innermost();
  }
}
