package io.github.multipaxos.replica.migration;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.table.store.NewerRowException;
import io.github.multipaxos.wrapper.Capacity;
import io.github.multipaxos.wrapper.MigrationName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What one replica has seen of the last steps of a migration: their cost, their rate and their
 * failure. None of this is replicated. Thread-safe.
 */
public final class MigrationWatch {

  /**
   * A step that this replica has applied.
   *
   * @param rows how many rows it has migrated
   * @param failure what has ended it early
   * @param key the row that has failed; null if the step was undone as a whole
   * @param wasRun false if the setting fail-calls has kept it from running
   */
  public record Seen(
      MigrationStep step,
      int rows,
      long nanos,
      @Nullable Throwable failure,
      @Nullable Object key,
      boolean wasRun) {

    /** Says what has failed, without the exception's message, which may quote a whole row. */
    public String problem() {
      if (key != null && failure instanceof NewerRowException) {
        return "its function fails for the row " + quoted(key) + ": " + failure.getMessage();
      }
      return (key == null
              ? "a step fails with a "
              : "its function fails for the row " + quoted(key) + " with a ")
          + Objects.requireNonNull(failure).getClass().getName();
    }

    /** A text gets quotation marks, because it may be empty or end with a space. */
    private static String quoted(Object key) {
      String text = ValueText.quote(key);
      return key instanceof String ? "'" + text + "'" : text;
    }
  }

  /** The rows that the steps had migrated by a time of the replicated clock. */
  private record Sample(long millis, long rows) {}

  private static final Logger LOG = AsyncLogger.of(MigrationWatch.class);
  private static final long WINDOW_MILLIS = 10_000;
  private static final long SAMPLE_MILLIS = 100;

  /** The next step is missing if it comes this much later than the leader's pause explains. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long HANGS_AFTER_SECONDS = 15;
  private static final String HANGING =
      " seconds; the log has a stack trace. If it is only slow, wait. If this node also warns"
          + " COMMAND_HANGS, follow that warning. Otherwise leave this node running, which keeps the"
          + " others from trying the row. Repair or remove the row with a command, or deploy a"
          + " repair of the function to the others, and restart this node last";

  private static final String REPAIR =
      "; the log has a stack trace. The row is tried again, so repair or remove it with a command."
          + " A repair of the function needs a new command version (docs/use/migrations.md)";

  private final Migrations migrations;
  private final Supplier<@Nullable Capacity> capacity;
  private final LongSupplier clock;

  /** Gives the replicated time of the last request. */
  private final LongSupplier timeMillis;

  private final Function<String, Schema.Part> tables;
  private final RareWarning hangs = new RareWarning(MigrationWatch.class);
  private final RareWarning failures = new RareWarning(MigrationWatch.class);
  private final Deque<Sample> samples = new ArrayDeque<>();
  private @Nullable Seen last;
  private long rows;
  private long stepMillis;
  private long lastNanos;
  private long advancedNanos;
  private boolean isRunning;
  private Migrations.@Nullable Call call;
  private long callSeenNanos;

  public MigrationWatch(
      Migrations migrations,
      Supplier<@Nullable Capacity> capacity,
      LongSupplier clock,
      LongSupplier timeMillis,
      Function<String, Schema.Part> tables) {
    this.tables = tables;
    this.clock = clock;
    this.timeMillis = timeMillis;
    this.migrations = migrations;
    this.capacity = capacity;
  }

  /** Reads the node's clock. */
  long nanos() {
    return clock.getAsLong();
  }

  /** The copies of a machine that tests and simulations run are never running, and log nothing. */
  public synchronized void setRunning(boolean isRunning) {
    this.isRunning = isRunning;
  }

  /** Notes a step that has just been applied. */
  public synchronized void add(Seen seen, Moment at) {
    MigrationName name = seen.step.migration();
    if (last == null || !last.step.migration().equals(name)) {
      samples.clear();
    }
    boolean isFirst = samples.isEmpty();
    last = seen;
    rows += seen.rows;
    stepMillis = at.timeMillis();
    lastNanos = nanos();
    advancedNanos = seen.rows > 0 ? lastNanos : advancedNanos;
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

  synchronized Stall.Steps steps() {
    return new Stall.Steps(stepMillis, timeMillis.getAsLong());
  }

  /** Returns the last step that this replica has applied, if that belongs to a migration. */
  public synchronized Optional<Seen> lastOf(MigrationName name) {
    return Optional.ofNullable(last).filter(it -> it.step.migration().equals(name));
  }

  /**
   * Returns whether the tables are full, and the steps have ceased. Only the leader sees that a
   * step is rejected, and steps that add nothing go on, so every member judges by these two signs.
   */
  boolean lacksRoom() {
    Capacity node = capacity.get();
    return node != null && node.whyFull() != null && isStepMissing();
  }

  private synchronized boolean isStepMissing() {
    if (last == null) {
      return true;
    }
    long pause = last.failure == null ? 0 : Migrator.MAX_PAUSE_NANOS;
    return nanos() - lastNanos > pause + LATE_NANOS;
  }

  /** Returns the warning about the last step of an unfinished migration, if that has failed. */
  Optional<NodeWarning> warningAbout(MigrationName name) {
    return lastOf(name)
        .filter(it -> it.failure != null)
        .map(
            it ->
                stalled(
                    name, it.problem() + (it.failure instanceof NewerRowException ? "" : REPAIR)));
  }

  /**
   * Returns the warning about a function that does not return, and logs its stack. The node asks
   * every few seconds, so the thread that applies need not read a clock for each row.
   */
  @SuppressWarnings("ReferenceEquality") // a row that is tried again gets an equal call
  synchronized Optional<NodeWarning> hang() {
    Migrations.Call present = migrations.call();
    callSeenNanos = present == call ? callSeenNanos : nanos();
    call = present;
    long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos() - callSeenNanos);
    if (present == null || seconds < HANGS_AFTER_SECONDS) {
      return Optional.empty();
    }
    String row = Seen.quoted(tables.apply(present.migration().table()).shown(present.key()));
    NodeWarning warning =
        stalled(
            present.migration(),
            "its function has not returned from the row " + row + " for " + seconds + HANGING);
    Throwable trace = new Throwable("stack trace of " + present.thread().getName());
    trace.setStackTrace(present.thread().getStackTrace());
    hangs.log(warning.message(), trace);
    return Optional.of(warning);
  }

  static NodeWarning stalled(MigrationName name, String why) {
    return NodeWarning.of(NodeWarning.MIGRATION_STALLED, name + " waits, because " + why);
  }

  /** Returns the progress of all migrations, with the time that the running one still needs. */
  public synchronized List<MigrationProgress> progress() {
    return migrations.progress().stream().map(this::withTimeLeft).toList();
  }

  private MigrationProgress withTimeLeft(MigrationProgress its) {
    // One row is left for as long as it migrates more rows than the table had at the first step.
    if (its.rowsLeft() <= 1
        || lastOf(new MigrationName(its.version(), its.table()))
            .filter(it -> it.failure == null)
            .isEmpty()
        || nanos() - advancedNanos > TimeUnit.MILLISECONDS.toNanos(WINDOW_MILLIS)) {
      return its;
    }
    long done = samples.getLast().rows - samples.getFirst().rows;
    double millis = samples.getLast().millis - samples.getFirst().millis;
    return done == 0
        ? its
        : its.withTimeLeft(Duration.ofMillis((long) (millis / done * its.rowsLeft())));
  }
}
