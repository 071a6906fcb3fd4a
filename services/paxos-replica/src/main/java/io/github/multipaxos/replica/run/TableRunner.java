package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.QueryPool;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.replica.bounds.LoneCalls;
import io.github.multipaxos.replica.keys.EarlierKeys;
import io.github.multipaxos.replica.keys.IdempotencyKeys;
import io.github.multipaxos.replica.migration.MigrationWatch;
import io.github.multipaxos.replica.migration.Migrations;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.timers.TimerTurns;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.CommandCodec;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.ReplyCodec;
import io.github.multipaxos.replica.types.Results;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.table.store.LikelyKeys;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.Capacity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each call of a {@code TableMachine} as a transaction (rule TB4).
 *
 * @param <S> the type of the state
 * @param <C> the command type
 */
public final class TableRunner<S, C> implements Runner<S, C>, Calls.Maker, Trials.Subject<C> {

  private final MachineBase<S, C, ?> machine;
  private final Transactions<S> transactions;
  private final TableQueries<S> queries;
  private final Results results;
  private final TimedRequests timed;
  private final @Nullable IdempotencyKeys keys;
  private final MigrationWatch migrationWatch;
  private final TimerTurns timerTurns;
  private final StepTrial stepTrial;
  private final LikelyKeys likelyKeys;
  private int maxResultBytes = SessionLimits.defaults().maxResultBytes();
  private volatile @Nullable Capacity capacity;
  private boolean interruptsRequests = true;

  TableRunner(
      MachineBase<S, C, ?> machine,
      MachineTypes<S, C, ?> types,
      TableQueries<S> queries,
      TimedRequests timed) {
    this.timed = timed;
    this.machine = machine;
    this.transactions = Transactions.of(machine);
    this.migrationWatch =
        new MigrationWatch(
            transactions.migrations(),
            this::capacity,
            this::nanos,
            transactions::timeMillis,
            transactions::part);
    this.timerTurns = new TimerTurns(transactions, this::nanos, this::isFull);
    this.stepTrial = new StepTrial(transactions.migrations(), transactions.calls(), this::nanos);
    this.likelyKeys = transactions.store().newLikelyKeys();
    this.queries = queries;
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

  /** Reads the node's clock. A copy of a machine has no node, and no time passes for it. */
  long nanos() {
    Capacity node = capacity;
    return node == null ? 0 : node.nanos();
  }

  private boolean isFull() {
    Capacity node = capacity;
    return node != null && node.whyFull() != null;
  }

  TimerTurns timerTurns() {
    return timerTurns;
  }

  MigrationWatch migrationWatch() {
    return migrationWatch;
  }

  @Override
  public void keepRequestsWhole() {
    interruptsRequests = false;
  }

  @Override
  public void attach(Calls calls, Capacity capacity) {
    this.capacity = capacity;
    transactions.warnings().useClock(capacity::wallMillis);
    queries.use(QueryPool.of(calls.limits()));
    transactions.calls().attach(calls, interruptsRequests);
    if (machine.service().requests() instanceof CommandCodec typed) {
      typed.attach(calls);
    }
  }

  @Override
  public @Nullable Capacity capacity() {
    return capacity;
  }

  @Override
  public Trials.Effect tryOut(Supplier<C> command, @Nullable SessionId session, Moment at) {
    C first = command.get();
    if (first instanceof MigrationStep step) {
      transactions.setMoment(at);
      return stepTrial.run(step, StepTrial.UNTIMED, at);
    }
    Keyed keyed = keys != null && first instanceof Keyed it ? it : null;
    if (keys != null && keyed != null && keys.lookUp(keyed, at).isKnown()) {
      return Trials.Effect.REPETITION;
    }
    Trials.Effect effect =
        transactions.calls().tryOut(() -> apply(Keyed.inner(command.get()), session, at));
    return keyed == null || effect == Trials.Effect.SHRINKAGE ? effect : Trials.Effect.GROWTH;
  }

  /** Tries a step inside a read, as if it were in the next slot. */
  StepTrial.Result tryStep(MigrationStep step, long budgetNanos, Moment at) {
    Moment next = new Moment(at.slot() + 1, at.timeMillis(), at.commandVersion());
    transactions.setMoment(next);
    return stepTrial.measure(step, budgetNanos, next);
  }

  @Override
  public void expect(Collection<?> requests) {
    List<Object> commands = new ArrayList<>(requests.size());
    List<Keyed> withKeys = new ArrayList<>();
    for (Object it : requests) {
      Object command =
          switch (it instanceof SessionRequest<?> request ? request.command().orElse(null) : null) {
            case SessionCommand.Exec<?> exec -> exec.command();
            case SessionCommand.Plain<?> plain -> plain.command();
            case null, default -> it;
          };
      commands.add(Keyed.inner(command));
      if (command instanceof Keyed keyed) {
        withKeys.add(keyed);
      }
    }
    if (keys != null) {
      keys.expect(withKeys);
    }
    likelyKeys.expect(commands);
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    Object reply = replyTo(command, session, at);
    timed.onCommand(command, reply);
    return reply;
  }

  private Object replyTo(C command, @Nullable SessionId session, Moment at) {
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
    if (!transactions.calls().isRerunDue()) {
      migrations.beginStep();
    }
    AtomicBoolean wasRun = new AtomicBoolean();
    long began = nanos();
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
    long nanos = nanos() - began;
    if (reply instanceof ApplyFailure undone) {
      migrations.requireUndone(step, undone.cause());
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
            failed == null ? null : transactions.part(step.migration().table()).shown(failed.key()),
            true),
        at);
    return (long) outcome.rows();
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
    transactions.stalledTimers().forgetAdvanced(at); // No tick follows the cancelled last timer.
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
    timerTurns.around(() -> machine.onTime(at), at);
    if (keys != null) { // It follows the timers, since a second run repeats what precedes them.
      keys.expire(at, timerTurns.isInCommand());
    }
  }

  @Override
  public void onErasure() {
    if (keys != null) {
      keys.onErasure();
    }
  }

  @Override
  public void limitResults(int maxBytes) {
    maxResultBytes = maxBytes;
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    timed.endSession(
        transactions.endSession(
            () -> machine.onSessionEnd(session, hasExpired, at), session, hasExpired, at));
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
        Math.min(transactions.nextDeadlineMillis(), timerTurns.nextDeadlineMillis()),
        keys == null ? Timers.NONE : keys.nextDeadlineMillis());
  }

  @Override
  public List<NodeWarning> warnings() {
    List<NodeWarning> all = new ArrayList<>(transactions.warnings().all());
    Optional.ofNullable(capacity)
        .flatMap(it -> transactions.stalledTimers().warning(it.wallMillis()))
        .ifPresent(all::add);
    transactions.store().findings().forEach(it -> all.add(transactions.warnings().of(it)));
    return all;
  }

  @Override
  public void setRunning(boolean isRunning) {
    queries.setRunning(isRunning);
    transactions.store().setGuarded(isRunning);
    transactions.warnings().setRunning(isRunning);
    migrationWatch.setRunning(isRunning);
  }
}
