package io.github.multipaxos.replica.run;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.replica.capacity.TableGauge;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.outbox.OutboxTables;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.CommandCodec;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.Sampler;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The parts of a {@code TableMachine} that a replica runs. Each part answers the questions about
 * its own subject.
 */
public final class TableParts<S, C> {

  private final Transactions<S> transactions;
  private final TableQueries<S> queries;
  private final TableRunner<S, C> runner;
  private final OutboxTables<S> outboxes;
  private final Sampler sampler;

  TableParts(
      MachineBase<S, C, ?> machine,
      MachineTypes<S, C, ?> types,
      LongSupplier digest,
      TimedRequests timed) {
    transactions = Transactions.of(machine);
    queries = new TableQueries<>(transactions, types.results(), timed);
    runner = new TableRunner<>(machine, types, queries, timed);
    outboxes =
        new OutboxTables<>(
            Objects.requireNonNull(types.tables()),
            transactions.store(),
            name ->
                new Stall.Steps(
                    transactions.removals.getOrDefault(name, 0L), transactions.timeMillis()));
    sampler = new TableSampler(transactions, digest, runner.migrationWatch(), outboxes);
  }

  Sampler sampler() {
    return sampler;
  }

  MachineParts.Tables forNode() {
    return new MachineParts.Tables(
        runner,
        runner.timerTurns(),
        new TableGauge(transactions.store(), transactions.warnings()),
        transactions.migrations(),
        transactions.store().backing());
  }

  TableRunner<S, C> runner() {
    return runner;
  }

  /** Reads the node's clock. */
  public long nanos() {
    return runner.nanos();
  }

  /** Lets the node try a backlog of timers while it leads, to learn how many fit into a turn. */
  public void tryTimersOn(PaxosNode<?, ?> node) {
    runner.timerTurns().proposals().tryOn(node);
  }

  /** Keeps the cost of timers from deciding when they fire, as a test needs it. */
  public void ignoreCostsOfTimers() {
    runner.timerTurns().ignoreCosts();
  }

  /** Lets a copy of the machine fire timers and remove keys as this one does in its request. */
  public void shareTimerAllowanceWith(TableParts<?, ?> copy) {
    runner.timerTurns().shareWith(copy.runner.timerTurns());
  }

  /** Lets a copy of the machine, which has no node of its own, follow the level of this one. */
  public void shareLevelWith(ServedMachine<?, ?, ?> copy) {
    copy.tables().ifPresent(it -> it.store().followLevel(store()::isLossless));
  }

  public Store<S> store() {
    return transactions.store();
  }

  public TableQueries<S> queries() {
    return queries;
  }

  public OutboxTables<S> outboxes() {
    return outboxes;
  }

  /** Returns what proposes the steps of the declared migrations, if there are any. */
  public Optional<Migrator> migrator(
      PaxosNode<?, ?> node,
      StepTrial.Maker trials,
      Function<MigrationStep, CompletableFuture<?>> propose) {
    Predicate<MigrationStep> isSkipped =
        step ->
            MigrationName.retryKey(ByteBuffer.wrap(CommandCodec.encodeStep(step)))
                .filter(transactions.calls()::isSkipped)
                .isPresent();
    return Optional.of(transactions.migrations())
        .filter(it -> !it.declared().isEmpty())
        .map(it -> new Migrator(it, runner.migrationWatch(), node, trials, propose, isSkipped));
  }
}
