package io.github.multipaxos;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Counts that describe the state of one replica, and contain none of its data. Immutable. Later
 * releases may add methods.
 */
public final class StateStatistics {

  private static final StateStatistics EMPTY =
      new StateStatistics(
          List.of(),
          List.of(),
          List.of(),
          0,
          new Store("", 0, Duration.ZERO, Duration.ZERO, 0),
          List.of());

  private record Store(
      String name,
      long diskBytes,
      Duration lastRestore,
      Duration diskStalls,
      long pendingCompactionBytes) {}

  private final List<TableSize> tables;
  private final List<TableSize> indexes;
  private final List<Failures> failures;
  private final long snapshotBytes;
  private final Store store;
  private final List<MigrationProgress> migrations;

  private StateStatistics(
      List<TableSize> tables,
      List<TableSize> indexes,
      List<Failures> failures,
      long snapshotBytes,
      Store store,
      List<MigrationProgress> migrations) {
    this.migrations = List.copyOf(migrations);
    this.store = store;
    this.tables = List.copyOf(tables);
    this.indexes = List.copyOf(indexes);
    this.failures = List.copyOf(failures);
    this.snapshotBytes = snapshotBytes;
  }

  /** Returns the statistics of a state without tables, failures and snapshots. */
  public static StateStatistics empty() {
    return EMPTY;
  }

  /** Returns a copy with other {@link #tables}. */
  public StateStatistics withTables(List<TableSize> tables) {
    return new StateStatistics(tables, indexes, failures, snapshotBytes, store, migrations);
  }

  /** Returns a copy with other {@link #indexes}. */
  public StateStatistics withIndexes(List<TableSize> indexes) {
    return new StateStatistics(tables, indexes, failures, snapshotBytes, store, migrations);
  }

  /** Returns a copy with other {@link #failures}. */
  public StateStatistics withFailures(List<Failures> failures) {
    return new StateStatistics(tables, indexes, failures, snapshotBytes, store, migrations);
  }

  /** Returns a copy with other {@link #snapshotBytes}. */
  public StateStatistics withSnapshotBytes(long snapshotBytes) {
    return new StateStatistics(tables, indexes, failures, snapshotBytes, store, migrations);
  }

  /**
   * Returns the sizes of the tables, cells and deadlines of a {@code TableMachine}; empty for other
   * state machines.
   */
  public List<TableSize> tables() {
    return tables;
  }

  /**
   * Returns the sizes of the indexes, which those of the tables do not include. The name of each is
   * that of its table, a dot, and its own.
   */
  public List<TableSize> indexes() {
    return indexes;
  }

  /**
   * Returns the calls of a {@code TableMachine} that have thrown and were undone since this replica
   * started, also while it replayed its log. Refusals do not count. After 100 kinds, all further
   * ones share an entry whose command and exception are {@code other}.
   */
  public List<Failures> failures() {
    return failures;
  }

  /** Returns a copy with other {@link #migrations}. */
  public StateStatistics withMigrations(List<MigrationProgress> migrations) {
    return new StateStatistics(tables, indexes, failures, snapshotBytes, store, migrations);
  }

  /**
   * Returns the migrations of a {@code TableMachine} in the order in which they run, also the
   * finished ones whose code has been deleted.
   */
  public List<MigrationProgress> migrations() {
    return migrations;
  }

  /** Returns the size of this replica's newest snapshot; 0 if it has none. */
  public long snapshotBytes() {
    return snapshotBytes;
  }

  /**
   * Returns these statistics with another {@link #store}, {@link #diskBytes} and {@link
   * #lastRestore}.
   */
  public StateStatistics withStore(String store, long diskBytes, Duration lastRestore) {
    return new StateStatistics(
        tables,
        indexes,
        failures,
        snapshotBytes,
        new Store(
            Objects.requireNonNull(store, "store"),
            diskBytes,
            Objects.requireNonNull(lastRestore, "lastRestore"),
            this.store.diskStalls,
            this.store.pendingCompactionBytes),
        migrations);
  }

  /**
   * Returns these statistics with other {@link #diskStalls} and {@link #pendingCompactionBytes}.
   */
  public StateStatistics withDiskBacklog(Duration diskStalls, long pendingCompactionBytes) {
    return new StateStatistics(
        tables,
        indexes,
        failures,
        snapshotBytes,
        new Store(
            store.name,
            store.diskBytes,
            store.lastRestore,
            Objects.requireNonNull(diskStalls, "diskStalls"),
            pendingCompactionBytes),
        migrations);
  }

  /**
   * Returns where the tables are: {@code heap} or {@code disk}. It is empty for a state without
   * tables.
   */
  public String store() {
    return store.name;
  }

  /** Returns the size of the files of tables on disk, without the log and the snapshots. */
  public long diskBytes() {
    return store.diskBytes;
  }

  /**
   * Returns for how long tables on disk have waited since the start, because their flushes or
   * compactions were behind, or because they could not open a file. Waits of several threads add
   * up.
   */
  public Duration diskStalls() {
    return store.diskStalls;
  }

  /**
   * Returns an estimate of the bytes that the compactions of tables on disk have yet to rewrite.
   */
  public long pendingCompactionBytes() {
    return store.pendingCompactionBytes;
  }

  /**
   * Returns how long the last restore of the tables took; zero if there was none since the start.
   */
  public Duration lastRestore() {
    return store.lastRestore;
  }

  @Override
  public String toString() {
    return "StateStatistics[tables=%s, indexes=%s, failures=%s, snapshotBytes=%s]"
        .formatted(tables, indexes, failures, snapshotBytes);
  }

  /** The size of one table. Immutable. Later releases may add methods. */
  public static final class TableSize {

    private final String name;
    private final long rows;
    private final long bytes;

    private TableSize(String name, long rows, long bytes) {
      this.name = Objects.requireNonNull(name, "name");
      this.rows = rows;
      this.bytes = bytes;
    }

    /** Returns an instance, for instance for a test. */
    public static TableSize of(String name, long rows, long bytes) {
      return new TableSize(name, rows, bytes);
    }

    /** Returns the name under which the component of the state is stored. */
    public String name() {
      return name;
    }

    /** Returns the number of rows. */
    public long rows() {
      return rows;
    }

    /** Returns an estimate of the heap that the rows take: their encoding, and a fixed overhead. */
    public long bytes() {
      return bytes;
    }

    @Override
    public String toString() {
      return name + ": " + rows + " rows, " + bytes + " bytes";
    }
  }

  /**
   * How often one class of commands has thrown one class of exceptions. Immutable. Later releases
   * may add methods.
   */
  public static final class Failures {

    private final String command;
    private final String exception;
    private final long count;

    private Failures(String command, String exception, long count) {
      this.command = Objects.requireNonNull(command, "command");
      this.exception = Objects.requireNonNull(exception, "exception");
      this.count = count;
    }

    /** Returns an instance, for instance for a test. */
    public static Failures of(String command, String exception, long count) {
      return new Failures(command, exception, count);
    }

    /**
     * Returns the name of the command's class. For the calls that are no commands, it is {@code
     * onSessionEnd()}, or {@code a timer of} and the component with the deadlines.
     */
    public String command() {
      return command;
    }

    /** Returns the name of the exception's class. */
    public String exception() {
      return exception;
    }

    /** Returns the number of failures. */
    public long count() {
      return count;
    }

    @Override
    public String toString() {
      return command + " has thrown " + exception + ": " + count;
    }
  }
}
