package io.github.multipaxos.replica.run;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.replica.migration.MigrationWatch;
import io.github.multipaxos.replica.outbox.OutboxTables;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.wrapper.ComponentSums;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableKeys;
import io.github.multipaxos.wrapper.TableValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Gives the node the digest of tables. That digest is always current, so no sample is needed. */
final class TableSampler implements Sampler {

  private final Transactions<?> transactions;
  private final LongSupplier digest;
  private final MigrationWatch migrations;
  private final OutboxTables<?> outboxes;

  TableSampler(
      Transactions<?> transactions,
      LongSupplier digest,
      MigrationWatch migrations,
      OutboxTables<?> outboxes) {
    this.transactions = transactions;
    this.digest = digest;
    this.migrations = migrations;
    this.outboxes = outboxes;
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
  public void keepSums(Function<String, Optional<ComponentSums>> ofTable) {
    transactions.store().backing().keepSums(ofTable);
  }

  @Override
  public List<TableValues> values() {
    return transactions.store().values();
  }

  @Override
  public boolean isOutbox(String table) {
    return transactions.store().isOutbox(table);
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
    outboxes.onHashed(slot);
  }

  @Override
  public void onConfirmed(long slot) {
    outboxes.onConfirmed(slot);
  }

  @Override
  public StateStatistics statistics() {
    return transactions
        .store()
        .statistics()
        .withFailures(transactions.warnings().failures())
        .withMigrations(migrations.progress());
  }
}
