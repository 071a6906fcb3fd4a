package io.github.multipaxos.replica.migration;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.bounds.BoundedCalls;
import io.github.multipaxos.table.store.MigrationCursors;
import io.github.multipaxos.table.store.MigrationCursors.PaxosCursor;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.MigrationState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The migrations that a {@code TableMachine} has declared. It runs their steps (rules RL8 and RL9).
 * The declarations precede the start, after which any thread may ask how far they are.
 */
public final class Migrations implements MigrationState {

  /** A row for which the function has thrown. */
  public record FailedRow(Object key, Throwable cause) {}

  /** A call of the function that has not returned. */
  record Call(MigrationName migration, Object key, Thread thread) {}

  /** What a step has done. */
  public record Outcome(int rows, @Nullable FailedRow failure) {}

  /** A step may hold this part of the heap for its undo, which full tables still leave free. */
  private static final int UNDO_SHARE = 16;

  private final Store<?> store;
  private final Feed.Driver events;
  private final Map<MigrationName, RowFunction> declared = new LinkedHashMap<>();
  private @Nullable FailedRow failure;
  private volatile @Nullable Call call;
  private int oldestVersion = 1;
  private long maxUndoBytes = Runtime.getRuntime().maxMemory() / UNDO_SHARE;

  // The part of the present step that can no longer be undone.
  private int keptRows;
  private Store<?>.@Nullable Savepoint kept;

  public Migrations(Store<?> store, Feed.Driver events) {
    this.store = store;
    this.events = events;
  }

  /** Replaces the size of the heap, as a simulator does. */
  public void useHeap(long maxBytes) {
    maxUndoBytes = maxBytes / UNDO_SHARE;
  }

  public void declare(int version, Object table, RowFunction function) {
    declared.put(store.declareMigration(version, table), function);
  }

  public void setOldestVersion(int version) {
    oldestVersion = version;
    if (version > 1) {
      store.addName(MigrationName.oldestFact(version));
    }
  }

  /**
   * Ends the migrations of the active version without a step if the state is empty, as in a new
   * cluster. A release that has deleted them then writes the same form as one that has not. Called
   * before each request from level 12 on.
   */
  public void endIfEmpty(Moment at) {
    if (at.commandVersion() > store.migrations().emptyVersion()
        && (oldestVersion > 1 || !declared.isEmpty())
        && store.isEmpty()) {
      store.begin(/* mayWrite= */ true);
      store.migrations().onEmpty(at.commandVersion(), at.slot());
      store.commit();
    }
  }

  @Override
  public int emptyVersion() {
    return store.migrations().emptyVersion();
  }

  @Override
  public boolean isEmpty() {
    return store.isEmpty();
  }

  /** Returns the declared migrations in the order in which they run. */
  @Override
  public List<MigrationName> declared() {
    return declared.keySet().stream()
        .sorted(Comparator.comparingInt(MigrationName::version))
        .toList();
  }

  /** Refuses a migration that could never begin. */
  public void requireReachable(Class<?> machine, int newestVersion) {
    for (MigrationName name : declared.keySet()) {
      if (name.version() > newestVersion) {
        throw new IllegalArgumentException(
            "%s declares %s, but newestCommandVersion() returns %d; raise it, or remove that method"
                .formatted(machine.getName(), name, newestVersion));
      }
    }
  }

  /** Returns the first migration that is unfinished, if a command version lets it run. */
  public Optional<MigrationName> due(int commandVersion) {
    return declared().stream()
        .filter(it -> it.version() <= commandVersion && !isFinished(it))
        .findFirst();
  }

  private boolean isFinished(MigrationName name) {
    PaxosCursor cursor = store.migrations().begun().get(name);
    return cursor != null && cursor.isFinished();
  }

  /** Returns how many times a migration has passed its first number of rows, or a least number. */
  long rounds(MigrationName name, int leastRows) {
    PaxosCursor cursor = store.migrations().begun().get(name);
    return cursor == null ? 0 : cursor.rows() / Math.max(leastRows, cursor.total());
  }

  public int rowsOf(MigrationName name) {
    return store.migrations().rowsOf(name);
  }

  /** Returns for each migration that has begun the slot in which it has finished, or 0. */
  @Override
  public SortedMap<MigrationName, Long> begun() {
    SortedMap<MigrationName, Long> all = new TreeMap<>();
    store.migrations().begun().forEach((name, cursor) -> all.put(name, cursor.finishedSlot()));
    return all;
  }

  /** Returns the declared migrations, after those whose code has been deleted. */
  List<MigrationProgress> progress() {
    MigrationCursors cursors = store.migrations();
    SortedMap<MigrationName, PaxosCursor> begun = cursors.begun();
    List<MigrationName> names = new ArrayList<>(begun.keySet());
    names.removeAll(declared.keySet());
    names.addAll(declared());
    List<MigrationProgress> all = new ArrayList<>();
    for (MigrationName name : names) {
      PaxosCursor cursor = begun.get(name);
      if (cursor == null) {
        all.add(MigrationProgress.of(name.version(), name.table(), 0, cursors.rowsOf(name)));
      } else {
        long left = cursor.isFinished() ? 0 : Math.max(1, cursor.total() - cursor.rows());
        all.add(
            MigrationProgress.of(name.version(), name.table(), cursor.rows(), left)
                .withFinishedSlot(cursor.finishedSlot())
                .withDeclared(declared.containsKey(name)));
      }
    }
    return all;
  }

  /**
   * A step can be chosen long after it was proposed, also after the last one of its migration. A
   * release that lacks an unfinished migration has stopped before its step (rule RL10).
   */
  public boolean isInForce(MigrationStep step, Moment at) {
    return step.commandVersion() == at.commandVersion()
        && step.migration().version() <= at.commandVersion()
        && declared.containsKey(step.migration())
        && !isFinished(step.migration());
  }

  /** Must precede the first run of each step, but not its second run (rule BD2). */
  public void beginStep() {
    keptRows = 0;
    kept = null;
  }

  /**
   * Applies a step within a call that may write. A step can be far larger than its trial, because
   * commands or the step of another leader may precede it in the log. So whenever its undo takes
   * too much heap, it keeps the rows that it has done. That does not change its effect.
   */
  public Outcome run(MigrationStep step, Moment at) {
    if (kept != null) {
      kept.rollBack();
    }
    while (true) {
      int left = step.rows() - keptRows;
      long before = store.movedBytes();
      Outcome part =
          runWhile(
              step,
              at,
              done -> done < left && (done == 0 || store.movedBytes() - before <= maxUndoBytes));
      if (part.rows >= left
          || part.rows == 0
          || part.failure != null
          || store.needsSecondRun()
          || !store.migrations().hasPending(step.migration())) {
        return new Outcome(keptRows + part.rows, part.failure);
      }
      kept = store.keepRows();
      keptRows += part.rows;
      events.beforeCall();
    }
  }

  /** Stops the member if it has kept rows of a step that must be undone as a whole. */
  public void requireUndone(MigrationStep step, Throwable cause) {
    if (keptRows > 0) {
      throw new IllegalStateException(
          step
              + " has failed, and is too large for this heap to undo it; start the member with a"
              + " larger -Xmx",
          cause);
    }
  }

  /** Returns the present call of a function, in a trial or a step. Called by any thread. */
  @Nullable Call call() {
    return call;
  }

  /** Returns a counter of the bytes that the present call has changed or published. */
  long heldBytes() {
    return store.movedBytes() + events.publishedBytes();
  }

  /**
   * Migrates rows within a call that may write.
   *
   * @param mayGoOn is asked before each row, with the number of rows done
   */
  Outcome runWhile(MigrationStep step, Moment at, IntPredicate mayGoOn) {
    RowFunction function = declared.get(step.migration());
    if (function == null || !isInForce(step, at)) {
      return new Outcome(0, null);
    }
    failure = null;
    int rows =
        store
            .migrations()
            .step(
                step.migration(),
                mayGoOn,
                at.slot(),
                (key, value) -> migrate(step.migration(), function, key, value, at));
    Outcome outcome = new Outcome(rows, failure);
    failure = null;
    return outcome;
  }

  private boolean migrate(
      MigrationName name, RowFunction function, Object key, Supplier<Object> value, Moment at) {
    Store<?>.Savepoint rows = store.savepoint();
    Runnable dropEvents = events.savepoint();
    call = new Call(name, key, Thread.currentThread());
    try {
      function.migrate(key, value.get(), at);
      return true;
    } catch (Throwable e) { // Kotlin throws checked ones too.
      if (BoundedCalls.errorOfProcess(e) != null) {
        throw e; // It may strike only this replica, so it must not decide where the step ends.
      }
      rows.rollBack();
      dropEvents.run();
      failure = new FailedRow(key, e);
      return false;
    } finally {
      call = null;
    }
  }

  /** The function of a migration. */
  public interface RowFunction {
    /** Migrates one row. */
    void migrate(Object key, Object value, Moment at);
  }
}
