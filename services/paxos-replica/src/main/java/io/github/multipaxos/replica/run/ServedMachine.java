package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.PooledQuery;
import io.github.multipaxos.client.logic.ServedTables;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.Results;
import io.github.multipaxos.replica.types.UncopiedResult;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.AnswerSchema;
import io.github.multipaxos.wrapper.Commands;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A {@code RecordMachine} as its endpoint runs it: a refusal becomes a result, nothing of the live
 * state leaves, and a large state gets a digest. The machine may be a proxy, so this class uses
 * only its public and protected methods.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public class ServedMachine<S, C, R>
    implements ServiceMachine<C, Object, Object>,
        MachineParts.Owner,
        Commands.Owner<C, SessionId, Object>,
        ServedTables<C>,
        Wrapper.Adapter {

  private final MachineBase<S, C, R> machine;
  private final CborState<S> type;
  private final Results results;
  private final TimedRequests timed;
  private final Runner<S, C> runner;
  private final @Nullable TableParts<S, C> tables;
  private final MachineParts parts;
  private final boolean decidesRenewals;
  private final boolean limitsResults;
  private final Map<Class<?>, Type> typedResults;

  public ServedMachine(MachineBase<S, C, R> machine, MachineTypes<S, C, R> types) {
    this.machine = machine;
    this.type = types.state();
    this.results = types.results();
    this.typedResults = types.typedResults();
    this.timed = new TimedRequests(types.requests(), /* hasPool= */ types.tables() != null);

    // A machine that publishes nothing has the default type of events, and may choose another.
    boolean hasEvents = MachineAccess.of(machine).eventType() != String.class;
    var answers =
        new AnswerSchema(
            results.namesByStoredName(), hasEvents ? types.service().events().names() : Set.of());
    if (MachineAccess.of(machine).hasTables()) {
      this.tables = new TableParts<>(machine, types, this::ownDigest, timed);
      this.runner = tables.runner();
      this.parts =
          new MachineParts(
              answers,
              types.declaredResults(),
              tables.sampler(),
              timed.times().apply(),
              tables.forNode());
    } else {
      RecordRunner<S, C, R> records = new RecordRunner<>(machine, type, this::ownDigest, timed);
      this.tables = null;
      this.runner = records;
      this.parts = new MachineParts(answers, null, records.sampler(), timed.times().apply(), null);
    }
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

  @Override
  public final MachineParts parts() {
    return parts;
  }

  /**
   * The sessions call the runner itself, unless a subclass observes the commands in {@link #run}.
   */
  @Override
  public final Commands<C, SessionId, Object> commandRunner() {
    return getClass() == ServedMachine.class ? runner : this::run;
  }

  @Override
  public final Optional<Trials.Subject<C>> trials() {
    return tables().map(TableParts::runner);
  }

  @Override
  public final Optional<PooledQuery.Source> queries() {
    return tables().map(TableParts::queries);
  }

  /** Returns the times of the requests. */
  public final RequestTimes times() {
    return timed.times();
  }

  /** Returns the parts of a {@code TableMachine}; empty for another machine. */
  public final Optional<TableParts<S, C>> tables() {
    return Optional.ofNullable(tables);
  }

  /** Returns the result type of each typed request. */
  public final Map<Class<?>, Type> typedResults() {
    return typedResults;
  }

  public final MachineBase<S, C, R> machine() {
    return machine;
  }

  @SuppressWarnings("unchecked") // its codec of results carries refusals too
  public final Service<C, Object, Object> service() {
    return (Service<C, Object, Object>) machine.service();
  }

  /** Returns the state as the application sees it. */
  public final S liveState() {
    return MachineAccess.of(machine).state();
  }

  public final Runner<S, C> runner() {
    return runner;
  }

  /** Moves the empty tables of a test to disk, if the application has that store (rule ST11). */
  public final void moveToTemporaryFiles(long batchBytes) {
    tables().ifPresent(it -> it.store().backing().moveToTemporaryFiles(batchBytes));
  }

  /** Deletes the temporary files of a test. */
  public void closeFiles() {
    tables().ifPresent(it -> it.store().backing().close());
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
  public Object run(C command, @Nullable SessionId session, Moment at) {
    return runner.run(command, session, at);
  }

  /** Tries a step of a migration of a {@code TableMachine}; see {@link StepTrial.Maker}. */
  public StepTrial.Result tryStep(MigrationStep step, long budgetNanos, Moment at) {
    return tables().orElseThrow().runner().tryStep(step, budgetNanos, at);
  }

  public <T> T read(Function<? super S, ? extends T> query) {
    return runner.read(() -> type.detach(query.apply(liveState())));
  }

  /** Runs the function of a {@code Replica.read}. */
  public final <T> T readTimed(Function<? super S, ? extends T> query) {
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

  public long ownDigest() {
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
    if (tables != null) {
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
