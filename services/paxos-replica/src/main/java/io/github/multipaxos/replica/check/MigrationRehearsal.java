package io.github.multipaxos.replica.check;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.migration.MigrationWatch;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Proposes the steps of migrations for a {@link TestCluster}, on the thread of the test. */
public final class MigrationRehearsal {

  /** A large table gets about so many steps. */
  private static final int STEPS = 100;

  private static final int MAX_ROWS = 10_000;

  /** The test may kill a replica between two steps, so each step asks for a running one. */
  private final Supplier<Replica<?, ?, ?>> replicas;

  private final Function<Replica<?, ?, ?>, Optional<Migrator>> migrators;

  public MigrationRehearsal(
      Supplier<Replica<?, ?, ?>> replicas,
      Function<Replica<?, ?, ?>, Optional<Migrator>> migrators) {
    this.replicas = replicas;
    this.migrators = migrators;
  }

  /** Finishes the migrations that are due, and returns whether there were any. */
  public boolean run(Runnable betweenSteps) {
    Optional<MigrationName> due = due();
    boolean wasDue = due.isPresent();
    while (due.isPresent()) {
      MigrationName name = due.get();
      int rows = Math.max(1, migratorOf(replicas.get()).migrations().rowsOf(name) / STEPS);
      for (int steps = 1; due.equals(Optional.of(name)); steps++) {
        rows = Math.min(rows, MAX_ROWS);
        step(replicas.get(), name, rows);
        betweenSteps.run();
        rows *= steps % STEPS == 0 ? 2 : 1; // Commands that add pending rows must not outrun it.
        due = due();
      }
    }
    return wasDue;
  }

  private Optional<MigrationName> due() {
    Replica<?, ?, ?> replica = replicas.get();
    return migrators
        .apply(replica)
        .flatMap(
            it -> {
              ReplicaHandle.of(replica)
                  .millisToDeadline()
                  .join(); // It must have applied the last step.
              return it.migrations().due(replica.node().commandVersion());
            });
  }

  /** Fails a test that has forgotten to raise the command version, and would rehearse nothing. */
  public void requireNoneWaits() {
    Optional<MigrationName> later =
        migrators.apply(replicas.get()).flatMap(it -> it.migrations().due(Integer.MAX_VALUE));
    if (later.isPresent()) {
      throw new IllegalStateException(
          later.get() + " cannot begin, because that version is not active; call upgrade() first");
    }
  }

  @SuppressWarnings("unchecked") // the codec of a TableMachine takes this command too
  private void step(Replica<?, ?, ?> replica, MigrationName name, int rows) {
    int version = replica.node().commandVersion();
    MigrationStep most = new MigrationStep(name, version, rows);
    // Without a budget of time, a test gets the same steps on every machine.
    int fitting = migratorOf(replica).tryStep(most, StepTrial.UNTIMED).join().rows();
    MigrationStep step = new MigrationStep(name, version, fitting);
    try {
      var _ = ((Replica<?, Object, ?>) replica).propose(step).join();
    } catch (CompletionException e) {
      if (!Failures.codeOf(e.getCause()).equals(ErrorCodes.APPLY_FAILED)) {
        throw e;
      }
    }
    MigrationWatch.Seen seen = migratorOf(replica).watch().lastOf(name).orElse(null);
    if (seen != null && seen.failure() != null) {
      throw new AssertionError(name + " would stall, because " + seen.problem(), seen.failure());
    }
  }

  private Migrator migratorOf(Replica<?, ?, ?> replica) {
    return migrators.apply(replica).orElseThrow();
  }
}
