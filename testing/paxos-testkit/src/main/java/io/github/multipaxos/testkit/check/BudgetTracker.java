package io.github.multipaxos.testkit.check;

import org.jspecify.annotations.Nullable;

/** Compares the steps, time and memory that one check has used with its {@link Budget}. */
final class BudgetTracker {

  /** Reading the clock is expensive compared with a step. */
  private static final long STEPS_PER_CLOCK_READ = 1024;

  private final Budget budget;
  private final long startNanos = System.nanoTime();
  private long steps;
  private long memoBytes;
  private boolean isTimeUp;

  BudgetTracker(Budget budget) {
    this.budget = budget;
  }

  /** Counts a step, and returns whether it is within the budget. */
  boolean allowStep() {
    steps++;
    if (steps % STEPS_PER_CLOCK_READ == 0) {
      isTimeUp = System.nanoTime() - startNanos > budget.time().toNanos();
    }
    return exceeded() == null;
  }

  void addMemory(long bytes) {
    memoBytes += bytes;
  }

  /**
   * Resets the memory count. Each part of the state has its own memo, which is dropped afterwards.
   */
  void resetMemory() {
    memoBytes = 0;
  }

  long steps() {
    return steps;
  }

  /** Returns a description of the exceeded limit, or null if the check is within its budget. */
  @Nullable String exceeded() {
    if (steps > budget.steps()) {
      return "it took more than " + budget.steps() + " steps";
    } else if (memoBytes > budget.memoBytes()) {
      return "its memo took more than " + budget.memoBytes() + " bytes";
    }
    return isTimeUp ? "it took longer than " + budget.time() : null;
  }
}
