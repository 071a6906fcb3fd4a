package io.github.multipaxos.replica;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.wrapper.MigrationName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What one replica has seen of the last steps of a migration: their cost, their rate and their
 * failure. None of this is replicated. Thread-safe.
 */
final class MigrationWatch {

  /**
   * A step that this replica has applied.
   *
   * @param rows how many rows it has migrated
   * @param failure what has ended it early
   * @param key the row that has failed; null if the step was undone as a whole
   * @param wasRun false if the setting fail-calls has kept it from running
   */
  record Seen(
      MigrationStep step,
      int rows,
      long nanos,
      @Nullable Throwable failure,
      @Nullable Object key,
      boolean wasRun) {

    /** Says what has failed, without the exception's message, which may quote a whole row. */
    String problem() {
      return (key == null
              ? "a step fails with a "
              : "its function fails for the row " + Replay.Failure.quote(key) + " with a ")
          + Objects.requireNonNull(failure).getClass().getName();
    }
  }

  /** The rows that the steps had migrated by a time of the replicated clock. */
  private record Sample(long millis, long rows) {}

  private static final Logger LOG = AsyncLogger.of(Replica.class);
  private static final long WINDOW_MILLIS = 10_000;
  private static final long SAMPLE_MILLIS = 100;

  private static final String REPAIR =
      "; the log has a stack trace. The row is tried again, so repair or remove it with a command."
          + " A repair of the function needs a new command version (docs/use/migrations.md)";

  private final Migrations migrations;
  private final RareWarning failures = new RareWarning(Replica.class);
  private final Deque<Sample> samples = new ArrayDeque<>();
  private @Nullable Seen last;
  private long rows;
  private long advancedNanos;
  private boolean isRunning;

  MigrationWatch(Migrations migrations) {
    this.migrations = migrations;
  }

  /** The copies of a machine that tests and simulations run are never running, and log nothing. */
  synchronized void setRunning(boolean isRunning) {
    this.isRunning = isRunning;
  }

  /** Notes a step that has just been applied. */
  synchronized void add(Seen seen, Moment at) {
    MigrationName name = seen.step.migration();
    if (last == null || !last.step.migration().equals(name)) {
      samples.clear();
    }
    boolean isFirst = samples.isEmpty();
    last = seen;
    rows += seen.rows;
    advancedNanos = seen.rows > 0 ? System.nanoTime() : advancedNanos;
    if (isFirst || at.timeMillis() - samples.getLast().millis >= SAMPLE_MILLIS) {
      samples.add(new Sample(at.timeMillis(), rows));
      samples.removeIf(it -> at.timeMillis() - it.millis > WINDOW_MILLIS);
    }
    if (!isRunning) {
      return;
    } else if (seen.failure != null) {
      failures.log(
          "%s waits, because %s%s slot=%d"
              .formatted(name, seen.problem(), ApplyFailure.hint(seen.failure), at.slot()),
          seen.failure);
    }
    if (migrations.begun().getOrDefault(name, 0L) > 0) {
      LOG.info("{} has finished slot={}", name, at.slot());
    } else if (isFirst) {
      LOG.info("{} runs slot={}", name, at.slot());
    }
  }

  /** Returns the last step that this replica has applied, if that belongs to a migration. */
  synchronized Optional<Seen> lastOf(MigrationName name) {
    return Optional.ofNullable(last).filter(it -> it.step.migration().equals(name));
  }

  /** Returns the warning about the last step of an unfinished migration, if that has failed. */
  Optional<NodeWarning> warningAbout(MigrationName name) {
    return lastOf(name)
        .filter(it -> it.failure != null)
        .map(it -> stalled(name, it.problem() + REPAIR));
  }

  static NodeWarning stalled(MigrationName name, String why) {
    return NodeWarning.of(NodeWarning.MIGRATION_STALLED, name + " waits, because " + why);
  }

  /** Returns the progress of all migrations, with the time that the running one still needs. */
  synchronized List<MigrationProgress> progress() {
    return migrations.progress().stream().map(this::withTimeLeft).toList();
  }

  private MigrationProgress withTimeLeft(MigrationProgress its) {
    if (its.finishedSlot() > 0
        || lastOf(new MigrationName(its.version(), its.table()))
            .filter(it -> it.failure == null)
            .isEmpty()
        || System.nanoTime() - advancedNanos > TimeUnit.MILLISECONDS.toNanos(WINDOW_MILLIS)) {
      return its;
    }
    long done = samples.getLast().rows - samples.getFirst().rows;
    double millis = samples.getLast().millis - samples.getFirst().millis;
    return done == 0
        ? its
        : its.withTimeLeft(Duration.ofMillis((long) (millis / done * its.rowsLeft())));
  }
}
