package io.github.multipaxos.replica.transaction;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.replica.bounds.BoundedCalls;
import io.github.multipaxos.replica.capacity.TableWarnings;
import io.github.multipaxos.replica.migration.Migrations;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.EndedSessions;
import io.github.multipaxos.table.store.EndedSessions.PaxosEnd;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.OutputStream;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one {@code TableMachine}, with its events and the handlers of its timers. It makes a
 * call take effect on all of them, or on none (rules TB4 and TB7). One thread at a time uses it.
 *
 * @param <S> the type of the state
 */
public final class Transactions<S> {

  private static final String SESSION_END = "onSessionEnd()";

  private static final String WORK_IS_LOST =
      ". Its work is lost, because only a cluster of level 15 calls it again; finalize the upgrade";

  /** What the constructor of a machine has passed to {@code onDue}. */
  public record OnDue<S>(
      Function<? super S, ? extends Deadlines<?>> deadlines, BiConsumer<Object, Moment> handler) {}

  /** Learns of a call without a caller that has thrown and was undone. */
  public interface FailedAttempts {
    void add(String call, Throwable cause, Moment at);
  }

  private record Handler(String description, Schema.Part part, BiConsumer<Object, Moment> call) {}

  /** A snapshot that leads back to the transactions of its machine. */
  private record Captured<S>(Transactions<S> source, Snapshot content) implements Snapshot {
    @Override
    public void writeTo(OutputStream out) throws IOException {
      content.writeTo(out);
    }
  }

  /** The replicated time of each outbox's last removal in this process. Read by any thread. */
  public final Map<String, Long> removals = new ConcurrentHashMap<>();

  private final AtomicLong timeMillis = new AtomicLong();

  private final MachineBase<S, ?, ?> machine;
  private final Schema<S> schema;
  private final Store<S> store;
  private final Feed.Driver events;
  private final BoundedCalls calls;
  private final List<OnDue<S>> given;
  private final IdentityHashMap<Deadlines<?>, Handler> handlers = new IdentityHashMap<>();
  private final TableWarnings warnings;
  private final Migrations migrations;
  private final EndedSessions ended;

  private final TimerFiring firing;
  private final StalledTimers stalled;
  private boolean isMoved;
  private long leftMillis;
  private int commandVersion;
  private boolean isStarted;
  private BiConsumer<String, Object> afterTimer = (timer, key) -> {};
  private Consumer<@Nullable Throwable> timerEnds = failure -> {};
  private FailedAttempts failedAttempts = (call, cause, at) -> {};

  /**
   * Creates an empty state.
   *
   * @param machine the machine itself, and no proxy of it
   * @param given the handlers, to which a constructor that is still running may add
   */
  public Transactions(MachineBase<S, ?, ?> machine, Schema<S> schema, List<OnDue<S>> given) {
    this.machine = machine;
    this.schema = schema;
    this.store = new Store<>(schema);
    this.events = machine.feed().driver();
    this.ended = new EndedSessions(store);
    this.calls = new BoundedCalls(store, events);
    this.migrations = new Migrations(store, events);
    this.given = given;
    this.firing = new TimerFiring(store, this::fire);
    this.stalled = new StalledTimers(store);
    this.warnings = new TableWarnings(store);
  }

  /** The machine may be a proxy, which passes on only the calls of public and protected methods. */
  @SuppressWarnings("unchecked") // a TableMachine cannot override snapshot()
  public static <S> Transactions<S> of(MachineBase<S, ?, ?> machine) {
    return ((Captured<S>) machine.snapshot()).source;
  }

  public Store<S> store() {
    return store;
  }

  public BoundedCalls calls() {
    return calls;
  }

  public Migrations migrations() {
    return migrations;
  }

  public TimerFiring firing() {
    return firing;
  }

  /** Returns the component of the state that has a stored name. */
  public Schema.Part part(String name) {
    return schema.parts().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
  }

  public StalledTimers stalledTimers() {
    return stalled;
  }

  /** Returns the number of timers in all components. */
  public long timerCount() {
    return store.read(() -> handlers.keySet().stream().mapToLong(Deadlines::size).sum());
  }

  public TableWarnings warnings() {
    return warnings;
  }

  /** Sets who learns of each timer that has fired, and of its key. */
  public void afterTimer(BiConsumer<String, Object> listener) {
    afterTimer = listener;
  }

  /**
   * Sets who learns what the handler of each timer has thrown, which is null if it has returned.
   */
  public void onTimerEnd(Consumer<@Nullable Throwable> listener) {
    timerEnds = listener;
  }

  public void onFailedAttempt(FailedAttempts listener) {
    failedAttempts = listener;
  }

  public Snapshot snapshot() {
    return new Captured<>(this, store.snapshot());
  }

  public <T> T detach(T value) {
    return schema.type().detach(value);
  }

  /** Refuses a machine that has data which its log lacks, or deadlines without a handler. */
  public void requireReadyToStart(Class<?> type) {
    MachineFields.check(
        machine, schema.parts().stream().map(it -> it.getter().apply(store.state())).toList());
    isStarted = true;
    findHandlers();
    migrations.requireReachable(type, machine.newestCommandVersion());
    if (store.digest() != 0) {
      throw new IllegalArgumentException(
          "the state of "
              + type.getName()
              + " is not empty; pass a new state machine, and add the first data with a command"
              + " instead of in the constructor");
    }
  }

  private void findHandlers() {
    handlers.clear();
    handlers.put(ended.timers(), new Handler(SESSION_END, ended.part(), this::endAgain));
    for (Schema.Part part : schema.parts()) {
      if (part.getter().apply(store.state()) instanceof Deadlines<?> deadlines) {
        List<OnDue<S>> its =
            given.stream()
                .filter(it -> isSame(it.deadlines.apply(store.state()), deadlines))
                .toList();
        if (its.size() != 1) {
          throw new IllegalArgumentException(
              "%s has %d handlers; call onDue(%s, handler) once in the constructor"
                  .formatted(part.place(), its.size(), part.place().replace(".", "::")));
        }
        handlers.put(
            deadlines, new Handler("a timer of " + part.place(), part, its.get(0).handler));
      }
    }
  }

  public boolean isStarted() {
    return isStarted;
  }

  public void declareOutbox(Function<? super S, ?> table, Function<? super S, Tokens> keys) {
    store.declareOutbox(table.apply(store.state()), keys.apply(store.state()));
  }

  public void declareIndex(Function<? super S, ?> table, Index<?, ?> index) {
    store.declareIndex(
        table.apply(store.state()),
        index,
        () -> store.isCaller() ? commandVersion : machine.newestCommandVersion());
  }

  /** Must precede each call that may write, because uniqueness follows the version (rule IX5). */
  public void setMoment(Moment at) {
    commandVersion = at.commandVersion();
    store.migrations().setCommandVersion(commandVersion);
  }

  @SuppressWarnings("ReferenceEquality") // empty components are equal
  private static boolean isSame(@Nullable Object one, @Nullable Object other) {
    return one == other;
  }

  /**
   * Makes the call for the end of a session, which has no caller to tell of a failure. Returns that
   * failure, or null.
   */
  public @Nullable Throwable endSession(
      Runnable call, SessionId session, boolean hasExpired, Moment at) {
    setMoment(at);
    Throwable failure = attempt(SESSION_END, call);
    if (failure != null && calls.isLossless()) {
      PaxosEnd key = new PaxosEnd(at.commandVersion(), session.slot(), session.index(), hasExpired);
      putOff(new Store.Timer(ended.timers(), key, at.timeMillis()), failure, at);
    } else if (failure != null) {
      report(SESSION_END, WORK_IS_LOST, failure, at);
    }
    return failure;
  }

  private void endAgain(Object key, Moment at) {
    PaxosEnd end = (PaxosEnd) key;
    machine.onSessionEnd(end.session(), end.hasExpired(), at);
  }

  /** Returns what the call has thrown, or null if it has taken effect. */
  private @Nullable Throwable attempt(String description, Runnable call) {
    Supplier<Object> run =
        () -> {
          call.run();
          return true;
        };
    return calls.make(description, run) instanceof ApplyFailure failure ? failure.cause() : null;
  }

  private void report(String description, String consequence, Throwable failure, Moment at) {
    warnings.onFailure(description, consequence, failure, at);
    failedAttempts.add(description, failure, at);
  }

  /** Runs a part of a call, which alone is undone if it throws (rule SV9). */
  public <M> Object applyPart(Command<M, Object> part, M machine, Moment at) {
    if (store.isFree()) { // A unit test has called apply().
      commandVersion = this.machine.newestCommandVersion();
      store.begin(/* mayWrite= */ true);
      try {
        return applyPart(part, machine, at);
      } finally {
        store.commit();
      }
    } else if (!store.isCaller()) {
      throw new IllegalStateException(
          "apply() was called outside the calls of its replica; send the command with call(…) or propose(…)");
    }
    Store<S>.Savepoint rows = store.savepoint();
    Runnable dropEvents = events.savepoint();
    try {
      return part.applyTo(machine, at);
    } catch (Throwable e) {
      rows.rollBack();
      dropEvents.run();
      throw e;
    }
  }

  /** Removes delivered rows. A later release may have given up the table (rule SV10). */
  public void remove(Removal removal) {
    Table<Long, ?> outbox = store.table(removal.table());
    if (outbox != null && store.firstKeyOf(outbox) instanceof Long) {
      store.begin(/* mayWrite= */ true);
      outbox.headMap(removal.lastKey(), true).clear();
      store.commit();
      removals.put(removal.table(), timeMillis());
    }
  }

  /** Returns the replicated time of the last request. Called by any thread. */
  public long timeMillis() {
    return timeMillis.get();
  }

  public long nextDeadlineMillis() {
    Store.Timer next = store.nextTimer();
    return next == null ? Timers.NONE : next.atMillis();
  }

  /** Fires due timers, each in a transaction of its own, and parks those whose handler throws. */
  public void fireTimers(Moment at) {
    if (store.isCaller()) {
      throw new IllegalStateException(
          "the library fires the timers before each command; remove the call of onTime()");
    }
    timeMillis.setRelease(at.timeMillis());
    firing.run(at, calls.isRerunDue());
    warnings.afterTimers(firing.hasLeftTimers(), at);
    stalled.forgetAdvanced(at);
    ended.renew(at); // It follows the timers, since a second run repeats what precedes them.
  }

  /** Returns whether the timer has not advanced, and may fire again in this request. */
  private boolean fire(Store.Timer timer, Moment at) {
    Handler handler = handlerOf(timer.deadlines());
    setMoment(at);
    Throwable failure = attempt(handler.description, () -> callHandler(timer, at));
    timerEnds.accept(failure);
    afterTimer.accept(handler.description, timer.key());
    if (failure != null) {
      putOff(timer, failure, at);
    } else if (leftMillis <= at.timeMillis()) {
      stalled.onLeftDue(handler.part, timer, isMoved ? at.timeMillis() + 1 : leftMillis, at);
    }
    return failure == null && isMoved && calls.mayTimersRepeat();
  }

  /** Does to the state what {@link #fire} does, but within a trial, and tells nobody. */
  public boolean tryTimer(Store.Timer timer, Moment at) {
    Store<S>.Savepoint rows = store.savepoint();
    Runnable dropEvents = events.savepoint();
    try {
      callHandler(timer, at);
      return isMoved;
    } catch (Throwable e) {
      if (BoundedCalls.errorOfProcess(e) != null) {
        throw e;
      }
      rows.rollBack();
      dropEvents.run();
      timer.deadlines().schedule(timer.key(), retryMillis(e, at));
      return false;
    }
  }

  /** Schedules the retry of a timer whose handler has thrown, or parks it (rule BD6). */
  private void putOff(Store.Timer timer, Throwable failure, Moment at) {
    long retryMillis = retryMillis(failure, at);
    if (retryMillis == Timers.NONE) {
      Handler handler = handlerOf(timer.deadlines());
      String key = ValueText.quote(handler.part.shown(timer.key()));
      report(handler.description, ". The timer is parked, and has the key " + key, failure, at);
    }
    move(timer, retryMillis);
  }

  private static long retryMillis(Throwable failure, Moment at) {
    if (failure instanceof RefusedException refusal && refusal.retryAfter().isPresent()) {
      long pause = Math.max(1, TimeUnit.MILLISECONDS.convert(refusal.retryAfter().get()));
      return at.timeMillis() + Math.min(pause, Timers.NONE - 1 - at.timeMillis());
    }
    return Timers.NONE;
  }

  /** Fires a timer within a call that may write. */
  private void callHandler(Store.Timer timer, Moment at) {
    Deadlines<Object> deadlines = timer.deadlines();
    deadlines.cancel(timer.key());
    handlerOf(deadlines).call.accept(timer.key(), at);
    leftMillis = TimerFiring.deadlineOf(timer);
    isMoved = calls.mustTimersAdvance() && leftMillis <= timer.atMillis();
    if (isMoved) {
      deadlines.schedule(timer.key(), at.timeMillis() + 1); // rule BD7
    }
  }

  /**
   * Returns what measures how much the calls write from now on, until the end of the slot. Rows
   * that only replace others need heap just for a while, so they count a quarter.
   */
  public LongSupplier countBytes() {
    long size = store.heapBytes();
    long moved = store.movedBytes();
    long published = events.publishedBytes();
    return () ->
        Math.max(store.heapBytes() - size, (store.movedBytes() - moved) / 4)
            + (events.publishedBytes() - published);
  }

  /** This is no call of the application, so it has no number for {@code fail-calls}. */
  private void move(Store.Timer timer, long toMillis) {
    store.begin(/* mayWrite= */ true);
    timer.deadlines().schedule(timer.key(), toMillis);
    store.commit();
  }

  private Handler handlerOf(Deadlines<?> deadlines) {
    if (handlers.isEmpty()) { // no replica has started the machine, as in a unit test
      findHandlers();
    }
    return Objects.requireNonNull(handlers.get(deadlines));
  }
}
