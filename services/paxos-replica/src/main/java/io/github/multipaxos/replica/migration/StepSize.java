package io.github.multipaxos.replica.migration;

import java.util.concurrent.TimeUnit;

/** The budget of a migration's next step, and the rest before it (rule RL9). */
final class StepSize {

  /** A migration has not made a round before it has passed so many rows. */
  static final int ROUND_ROWS = 1000;

  /** This bounds a step whose rows have become costly since its trial. */
  private static final int MAX_ROWS = 500;

  /** Commands wait this long behind the trial, and again behind the step. */
  private static final long BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final int MAX_DOUBLINGS = 5;

  private int doublings;

  /**
   * The first step has one row. Steps whose outcome is unknown precede it in the log, so the trial
   * after it sees the rows that they have left.
   */
  private boolean isSingle = true;

  /** Returns the most rows of the next step. */
  int maxRows() {
    return isSingle ? 1 : MAX_ROWS << doublings;
  }

  long budgetNanos() {
    return BUDGET_NANOS << doublings;
  }

  /**
   * Learns from a step that has succeeded, and returns for how many nanoseconds to rest.
   *
   * @param rounds how many times the migration has passed the number of rows that its table first
   *     had. Above 0, commands are adding pending rows, and might outrun steps of the usual size
   */
  long onStep(long trialNanos, long stepNanos, long rounds) {
    doublings = (int) Math.min(rounds, MAX_DOUBLINGS);
    isSingle = false;
    // A trial warms the caches of the leader, so the other members take longer for the step.
    return (stepNanos + trialNanos + trialNanos / 2) >> doublings;
  }
}
