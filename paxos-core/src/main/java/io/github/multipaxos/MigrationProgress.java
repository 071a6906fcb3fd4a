package io.github.multipaxos;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a migration of a {@code TableMachine} is on one replica. Immutable. Later releases may
 * add methods.
 */
public final class MigrationProgress {

  private final int version;
  private final String table;
  private final long rowsDone;
  private final long rowsLeft;
  private final @Nullable Duration timeLeft;
  private final long finishedSlot;
  private final boolean isDeclared;

  private MigrationProgress(
      int version,
      String table,
      long rowsDone,
      long rowsLeft,
      @Nullable Duration timeLeft,
      long finishedSlot,
      boolean isDeclared) {
    this.version = version;
    this.table = Objects.requireNonNull(table, "table");
    this.rowsDone = rowsDone;
    this.rowsLeft = rowsLeft;
    this.timeLeft = timeLeft;
    this.finishedSlot = finishedSlot;
    this.isDeclared = isDeclared;
  }

  /** Returns an unfinished migration, for instance for a test. */
  public static MigrationProgress of(int version, String table, long rowsDone, long rowsLeft) {
    return new MigrationProgress(version, table, rowsDone, rowsLeft, null, 0, true);
  }

  /** Returns a copy with another {@link #timeLeft}. */
  public MigrationProgress withTimeLeft(Duration timeLeft) {
    Objects.requireNonNull(timeLeft, "timeLeft");
    return new MigrationProgress(
        version, table, rowsDone, rowsLeft, timeLeft, finishedSlot, isDeclared);
  }

  /** Returns a copy with another {@link #finishedSlot}. */
  public MigrationProgress withFinishedSlot(long finishedSlot) {
    return new MigrationProgress(
        version, table, rowsDone, rowsLeft, timeLeft, finishedSlot, isDeclared);
  }

  /** Returns a copy with another answer of {@link #isDeclared}. */
  public MigrationProgress withDeclared(boolean isDeclared) {
    return new MigrationProgress(
        version, table, rowsDone, rowsLeft, timeLeft, finishedSlot, isDeclared);
  }

  /** Returns false if the release that this replica runs has deleted the migration's code. */
  public boolean isDeclared() {
    return isDeclared;
  }

  /** Returns the command version with which the migration begins. */
  public int version() {
    return version;
  }

  /** Returns the name under which its table is stored. */
  public String table() {
    return table;
  }

  /** Returns how many rows it has migrated. */
  public long rowsDone() {
    return rowsDone;
  }

  /**
   * Returns about how many rows are left, which is 0 once it has finished. It does not follow the
   * rows that commands add or remove after the first step.
   */
  public long rowsLeft() {
    return rowsLeft;
  }

  /**
   * Returns an estimate from the rate of the last seconds. It is empty while no steps succeed, and
   * once the migration has done as many rows as the table had at the first step.
   */
  public Optional<Duration> timeLeft() {
    return Optional.ofNullable(timeLeft);
  }

  /**
   * Returns the slot in which it has finished; 0 until then. A member needs the code of the
   * migration until it has a {@linkplain NodeDetails#snapshotSlot snapshot} of at least this slot.
   */
  public long finishedSlot() {
    return finishedSlot;
  }

  @Override
  public String toString() {
    return table
        + " to version "
        + version
        + ": "
        + rowsDone
        + " rows done, "
        + (finishedSlot > 0 ? "finished" : rowsLeft + " left");
  }
}
