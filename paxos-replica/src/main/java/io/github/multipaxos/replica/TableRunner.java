package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.PooledQuery;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.port.RowSource;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.timing.QueryTimer;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.Capacity;
import io.github.multipaxos.wrapper.DiskTables;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.QueryPool;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each call of a {@link TableMachine} as a transaction (rule TB4). It is its own sampler,
 * because the digest of tables is always current.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 */
final class TableRunner<S, C>
    implements Runner<S, C>, Sampler, Calls.Maker, Trials.Subject<C>, PooledQuery.Source {

  private final TableMachine<S, C, ?> machine;
  private final Transactions<S> transactions;
  private final LongSupplier digest;
  private final Results results;
  private final TimedRequests timed;
  private final @Nullable IdempotencyKeys keys;
  private final MigrationWatch migrationWatch;
  private int maxResultBytes = SessionLimits.defaults().maxResultBytes();
  private final RareWarning failedQueries = new RareWarning(Replica.class);
  private volatile boolean isClosed;
  private volatile QueryPool pool = QueryPool.COMMON;
  private final AtomicLong confirmedSlot = new AtomicLong();
  private final Set<LongConsumer> hashListeners = new CopyOnWriteArraySet<>();
  private volatile @Nullable Capacity capacity;
  private boolean interruptsRequests = true;

  @SuppressWarnings("UnusedVariable") // The status port refers to it only weakly.
  private @Nullable RowReads rowReads;

  TableRunner(
      TableMachine<S, C, ?> machine,
      MachineTypes<S, C, ?> types,
      LongSupplier digest,
      TimedRequests timed) {
    this.timed = timed;
    this.machine = machine;
    this.transactions = Transactions.of(machine);
    this.migrationWatch = new MigrationWatch(transactions.migrations(), this::capacity);
    this.digest = digest;
    this.results = types.results();
    boolean takesKeys = EarlierKeys.areKeptIn(transactions.store());
    this.keys =
        takesKeys
            ? new IdempotencyKeys(transactions.store(), ReplyCodec.around(results.codec()))
            : null;
    transactions.requireReadyToStart(machine.getClass());
    transactions.onTimerEnd(timed::endTimer);
    if (!transactions.migrations().declared().isEmpty()) {
      timed.expectMigrations();
    }
    transactions.store().backing().forgetClosedDisk();
    transactions
        .calls()
        .attach(new LoneCalls(/* mustTimersAdvance= */ true, /* mayTimersRepeat= */ true), false);
  }

  Store<S> store() {
    return transactions.store();
  }

  @Override
  public void keepRequestsWhole() {
    interruptsRequests = false;
  }

  @Override
  public void attach(Calls calls, Capacity capacity) {
    this.capacity = capacity;
    this.pool = calls.queries();
    transactions.calls().attach(calls, interruptsRequests);
  }

  @Override
  public @Nullable Capacity capacity() {
    return capacity;
  }

  @Override
  public long bytes() {
    return transactions.store().heapBytes();
  }

  @Override
  public long reachedDefaultLimit(boolean isInForce) {
    transactions.store().checkIntact(); // The session catches all while it encodes a result.
    return disk() != null ? 0 : transactions.warnings().room().reachedLimit(bytes(), isInForce);
  }

  @Override
  public Trials.Effect tryOut(Supplier<C> command, @Nullable SessionId session, Moment at) {
    C first = command.get();
    if (first instanceof MigrationStep step) {
      transactions.setMoment(at);
      return transactions.calls().tryOut(() -> transactions.migrations().run(step, at));
    }
    Keyed keyed = keys != null && first instanceof Keyed it ? it : null;
    if (keys != null && keyed != null && keys.lookUp(keyed, at).isKnown()) {
      return Trials.Effect.REPETITION;
    }
    Trials.Effect effect =
        transactions.calls().tryOut(() -> apply(Keyed.inner(command.get()), session, at));
    return keyed == null || effect == Trials.Effect.SHRINKAGE ? effect : Trials.Effect.GROWTH;
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    if (command instanceof Removal removal) {
      transactions.remove(removal);
      return removal.lastKey();
    } else if (command instanceof MigrationStep step) {
      return migrate(step, at);
    } else if (keys != null && command instanceof Keyed keyed) {
      IdempotencyKeys.Lookup found = keys.lookUp(keyed, at);
      if (found.isKnown()) {
        return keys.repeat(found);
      }
      Object reply = transact(Keyed.inner(command), session, at);
      keys.keep(found, reply, maxResultBytes, at, transactions.calls().hasKeyRows());
      return reply;
    }
    return transact(command, session, at);
  }

  /** Returns how many rows a step has migrated, or the failure that has undone all of it. */
  private Object migrate(MigrationStep step, Moment at) {
    Migrations migrations = transactions.migrations();
    if (!migrations.isInForce(step, at)) {
      return 0L;
    }
    AtomicBoolean wasRun = new AtomicBoolean();
    long began = System.nanoTime();
    transactions.setMoment(at);
    Object reply =
        transactions
            .calls()
            .make(
                null,
                () -> {
                  wasRun.set(true);
                  return migrations.run(step, at);
                });
    long nanos = System.nanoTime() - began;
    if (reply instanceof ApplyFailure undone) {
      migrationWatch.add(
          new MigrationWatch.Seen(step, 0, nanos, undone.cause(), null, wasRun.get()), at);
      return reply;
    }
    Migrations.Outcome outcome = (Migrations.Outcome) reply;
    Migrations.FailedRow failed = outcome.failure();
    migrationWatch.add(
        new MigrationWatch.Seen(
            step,
            outcome.rows(),
            nanos,
            failed == null ? null : failed.cause(),
            failed == null ? null : failed.key(),
            true),
        at);
    return (long) outcome.rows();
  }

  @Override
  public Optional<Migrator> migrator(
      PaxosNode<?, ?> node, Function<MigrationStep, CompletableFuture<?>> propose) {
    Predicate<MigrationStep> isSkipped =
        step ->
            MigrationName.retryKey(ByteBuffer.wrap(CommandCodec.encodeStep(step)))
                .filter(transactions.calls()::isSkipped)
                .isPresent();
    return Optional.of(transactions.migrations())
        .filter(it -> !it.declared().isEmpty())
        .map(it -> new Migrator(it, migrationWatch, node, propose, isSkipped));
  }

  @Override
  public void offerRows(PaxosNode<?, ?> node) {
    RowReads reads = new RowReads(node, this, store().newCatalog(), timed.times());
    rowReads = reads;
    RowSource.add(node, reads);
  }

  @Override
  public int emptyVersion() {
    return transactions.store().migrations().emptyVersion();
  }

  @Override
  public boolean isEmpty() {
    return transactions.store().isEmpty();
  }

  @Override
  public List<MigrationName> declaredMigrations() {
    return transactions.migrations().declared();
  }

  @Override
  public SortedMap<MigrationName, Long> begunMigrations() {
    return transactions.migrations().begun();
  }

  private Object transact(C command, @Nullable SessionId session, Moment at) {
    Object reply =
        transactions
            .calls()
            .make(
                null,
                () -> results.reply(command, transactions.detach(apply(command, session, at))));
    if (reply instanceof ApplyFailure failure && !(failure.cause() instanceof RefusedException)) {
      transactions.warnings().onFailure(command.getClass(), failure.cause(), at);
    }
    return reply;
  }

  private Object apply(C command, @Nullable SessionId session, Moment at) {
    transactions.setMoment(at);
    return session == null ? machine.apply(command, at) : machine.apply(command, session, at);
  }

  @Override
  public void onTime(Moment at) {
    if (transactions.calls().hasReleaseChecks()) {
      transactions.migrations().endIfEmpty(at);
    }
    machine.onTime(at);
    if (keys != null) { // It follows the timers, since a second run repeats what precedes them.
      keys.expire(at);
    }
  }

  @Override
  public void onErasure() {
    if (keys != null) {
      keys.onErasure();
    }
  }

  @Override
  public void moveToDisk(Path home, long memoryBytes) throws IOException {
    transactions.store().backing().moveToDisk(home, memoryBytes);
  }

  @Override
  public void moveToTemporaryFiles(long batchBytes) {
    transactions.store().backing().moveToTemporaryFiles(batchBytes);
  }

  @Override
  public @Nullable DiskTables disk() {
    Backing backing = transactions.store().backing();
    return backing.isOnDisk() ? backing : null;
  }

  @Override
  public void closeFiles() {
    transactions.store().backing().close();
  }

  @Override
  public void limitResults(int maxBytes) {
    maxResultBytes = maxBytes;
  }

  @Override
  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public QueryPool pool() {
    return pool;
  }

  @Override
  @SuppressWarnings("unchecked") // the query of another state fails in its handler
  public Supplier<Object> prepare(Query<?, ?> query, Moment at, BooleanSupplier hasEnded) {
    Supplier<Object> answer =
        transactions.store().query(it -> ((Query<S, Object>) query).readFrom(it, at), hasEnded);
    return () -> {
      try {
        return results.reply(query, transactions.detach(answer.get()));
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        if (!(e instanceof RefusedException) && !hasEnded.getAsBoolean()) {
          failedQueries.log(
              "the query " + query.getClass().getName() + " has thrown an exception", e);
        }
        throw e;
      }
    };
  }

  @Override
  public QueryTimer timerOf(Query<?, ?> query) {
    return timed.timerOf(query);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    timed.endSession(
        transactions.endSession(() -> machine.onSessionEnd(session, hasExpired, at), at));
  }

  @Override
  public <T> T read(Supplier<T> call) {
    return transactions.store().read(call);
  }

  @Override
  public S state() {
    return transactions.store().version();
  }

  @Override
  public long nextDeadlineMillis() {
    return Math.min(
        transactions.nextDeadlineMillis(), keys == null ? Timers.NONE : keys.nextDeadlineMillis());
  }

  @Override
  public List<NodeWarning> warnings() {
    List<NodeWarning> all = new ArrayList<>(transactions.warnings().all());
    transactions
        .store()
        .silentChanges()
        .ifPresent(it -> all.add(NodeWarning.of(NodeWarning.UNSAFE_STATE, it)));
    transactions.store().findings().forEach(it -> all.add(transactions.warnings().of(it)));
    return all;
  }

  @Override
  public StateStatistics statistics() {
    return transactions
        .store()
        .statistics()
        .withFailures(transactions.warnings().failures())
        .withMigrations(migrationWatch.progress());
  }

  @Override
  public Outbox.Source outbox(Function<? super S, ?> table) {
    return new Outbox.Source(
        transactions.placeOf(table),
        transactions.store().nameOf(table.apply(transactions.store().state())).orElseThrow(),
        transactions.isDeclaredOutbox(table),
        confirmedSlot::get,
        hashListeners);
  }

  @Override
  public List<String> outboxesWithRows() {
    return transactions.store().outboxesWithRows();
  }

  @Override
  public void setRunning(boolean isRunning) {
    isClosed = !isRunning;
    transactions.store().setGuarded(isRunning);
    transactions.warnings().setRunning(isRunning);
    migrationWatch.setRunning(isRunning);
  }

  @Override
  public Sampler sampler() {
    return this;
  }

  @Override
  public boolean prepare(Request request) {
    return true;
  }

  @Override
  public Digest digest() {
    return new Digest(PRESENT, digest.getAsLong(), StateMachine.NO_DIGEST);
  }

  @Override
  public List<TableKeys> keys() {
    return transactions.store().keys();
  }

  @Override
  public boolean isPortable() {
    return true;
  }

  /** A restart brings back exactly the rows, so there is never a hazard. */
  @Override
  public String hazard() {
    return "";
  }

  @Override
  public void onSnapshotWritten() {}

  @Override
  public void onRestored(String hazard) {}

  @Override
  public void onHashed(long slot) {
    hashListeners.forEach(it -> it.accept(slot));
  }

  @Override
  public void onConfirmed(long slot) {
    confirmedSlot.accumulateAndGet(slot, Math::max);
  }
}
