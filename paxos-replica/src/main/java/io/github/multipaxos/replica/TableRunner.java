package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.Capacity;
import io.github.multipaxos.wrapper.Sampler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each call of a {@link TableMachine} as a transaction (rule TB4). It is its own sampler,
 * because the digest of tables is always current.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 */
final class TableRunner<S, C> implements Runner<S, C>, Sampler, Calls.Maker, Trials.Subject<C> {

  private final TableMachine<S, C, ?> machine;
  private final Transactions<S> transactions;
  private final LongSupplier digest;
  private final AtomicLong confirmedSlot = new AtomicLong();
  private final Set<LongConsumer> hashListeners = new CopyOnWriteArraySet<>();
  private volatile @Nullable Capacity capacity;
  private boolean interruptsRequests = true;

  TableRunner(TableMachine<S, C, ?> machine, LongSupplier digest) {
    this.machine = machine;
    this.transactions = Transactions.of(machine);
    this.digest = digest;
    transactions.requireReadyToStart(machine.getClass());
    transactions.calls().attach(new LoneCalls(/* mustTimersAdvance= */ true), false);
  }

  @Override
  public void keepRequestsWhole() {
    interruptsRequests = false;
  }

  @Override
  public void attach(Calls calls, Capacity capacity) {
    this.capacity = capacity;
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
  public long reachedDefaultLimit() {
    return transactions.warnings().room().reachedLimit(bytes());
  }

  @Override
  public Trials.Effect tryOut(Supplier<C> command, @Nullable SessionId session, Moment at) {
    return transactions.calls().tryOut(() -> apply(command.get(), session, at));
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    Object reply =
        transactions.calls().make(null, () -> transactions.detach(apply(command, session, at)));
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
    machine.onTime(at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    transactions.endSession(() -> machine.onSessionEnd(session, hasExpired, at), at);
  }

  @Override
  public <T> T read(Supplier<T> call) {
    return transactions.read(call);
  }

  @Override
  public S state() {
    return transactions.store().version();
  }

  @Override
  public long nextDeadlineMillis() {
    return transactions.nextDeadlineMillis();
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
    return transactions.store().statistics().withFailures(transactions.warnings().failures());
  }

  @Override
  public Outbox.Source outbox(Function<? super S, ?> table) {
    return new Outbox.Source(
        transactions.placeOf(table),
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
    transactions.store().setGuarded(isRunning);
    transactions.warnings().setRunning(isRunning);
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
