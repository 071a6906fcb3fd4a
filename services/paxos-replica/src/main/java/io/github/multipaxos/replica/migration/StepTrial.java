package io.github.multipaxos.replica.migration;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.logic.Trials.Effect;
import io.github.multipaxos.replica.bounds.BoundedCalls;
import java.util.function.LongSupplier;

/**
 * Runs a step of a migration until it has spent a budget, and undoes it (rule RL9). The thread that
 * applies uses it inside a read.
 */
public final class StepTrial {

  /** A budget of time that never ends a trial. */
  public static final long UNTIMED = Long.MAX_VALUE;

  /** A trial ends with the row that brings its changed rows and its events to this size. */
  private static final long MAX_BYTES = 1 << 20;

  /**
   * What a trial has found.
   *
   * @param rows how many rows fit into the step, which is at least one
   * @param nanos how long the trial has taken
   */
  public record Result(int rows, long nanos) {}

  /** Makes the trials of a replica. */
  public interface Maker {
    /**
     * Tries a step.
     *
     * @param at the moment of the read
     */
    Result tryStep(MigrationStep step, long budgetNanos, Moment at);
  }

  private final Migrations migrations;
  private final BoundedCalls calls;
  private final LongSupplier clock;

  private int reached;
  private long firstRowNanos;
  private long firstRowBytes;

  public StepTrial(Migrations migrations, BoundedCalls calls, LongSupplier clock) {
    this.migrations = migrations;
    this.calls = calls;
    this.clock = clock;
  }

  /**
   * Returns how many rows of a step fit the budget. They end before a row that fails. That row then
   * gets a step of its own, so that every member reports it, and an operator can skip it.
   */
  public Result measure(MigrationStep step, long budgetNanos, Moment at) {
    long began = clock.getAsLong();
    try {
      var _ = run(step, budgetNanos, at);
    } catch (OutOfMemoryError e) {
      // The trial is undone. Without a logged step, it would stop one leader after the other.
    }
    return new Result(Math.max(1, reached), clock.getAsLong() - began);
  }

  /** Returns what the rows that fit the budget would do to the tables. */
  public Effect run(MigrationStep step, long budgetNanos, Moment at) {
    reached = 0;
    return calls.tryOut(
        () ->
            reached =
                migrations
                    .runWhile(step, at, done -> hasRoom(done, budgetNanos) && done < step.rows())
                    .rows());
  }

  /** There is time for a further row if one of the average cost would end within the budget. */
  private boolean hasRoom(int done, long budgetNanos) {
    reached = done;
    if (done == 0) {
      firstRowNanos = clock.getAsLong();
      firstRowBytes = migrations.heldBytes();
      return true;
    }
    long nanos = clock.getAsLong() - firstRowNanos;
    return nanos + nanos / done <= budgetNanos
        && migrations.heldBytes() - firstRowBytes < MAX_BYTES;
  }
}
