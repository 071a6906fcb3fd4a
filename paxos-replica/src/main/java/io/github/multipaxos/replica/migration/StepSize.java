package io.github.multipaxos.replica.migration;

import java.util.concurrent.TimeUnit;

/** Chooses the rows of a migration's next step, and the rest before it (rule RL9). */
final class StepSize {

  /** This bounds the first step that meets costly rows after cheap ones. */
  static final int MAX_ROWS = 1000;

  /** A step should take this long, because commands wait behind it. */
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final int MAX_DOUBLINGS = 5;

  private int rows = 1;
  private boolean wasSlow;

  int rows() {
    return rows;
  }

  /**
   * Learns from a step that has succeeded, and returns for how many nanoseconds to rest.
   *
   * @param rounds how many times the migration has passed the number of rows that its table first
   *     had. Above 0, commands are adding pending rows, and might outrun steps of the usual size
   */
  long onStep(int migrated, long nanos, long rounds) {
    int doublings = (int) Math.min(rounds, MAX_DOUBLINGS);
    long wanted = STEP_NANOS << doublings;
    long fitting = migrated * wanted / Math.max(1, nanos);
    // A single slow step has often only waited for a core or a collection.
    boolean isSlow = nanos > 2 * wanted;
    long least = isSlow && !wasSlow ? rows * 3L / 4 : 0;
    long most = Math.min(2L * rows, (long) MAX_ROWS << doublings);
    wasSlow = isSlow;
    rows = (int) Math.max(1, Math.min(Math.max(fitting, least), most));
    return nanos >> doublings;
  }
}
