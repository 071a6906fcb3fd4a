package io.github.multipaxos.testkit.check;

import java.time.Duration;

/**
 * Limits the work of a linearizability check, which takes exponential time in the worst case. A
 * check that exceeds its budget has shown nothing.
 *
 * @param time the maximum duration
 * @param steps how many times the search may try an operation
 * @param memoBytes the approximate memory that the search may use for memoization
 */
public record Budget(Duration time, long steps, long memoBytes) {

  /** Requires that all limits are positive. */
  public Budget {
    if (time.isNegative() || time.isZero() || steps < 1 || memoBytes < 1) {
      throw new IllegalArgumentException(
          "all limits of a budget must be positive, were "
              + time
              + ", "
              + steps
              + " steps, "
              + memoBytes
              + " bytes");
    }
  }

  /** Returns one minute, unlimited steps, and a quarter of the heap. */
  public static Budget defaults() {
    return new Budget(Duration.ofMinutes(1), Long.MAX_VALUE, Runtime.getRuntime().maxMemory() / 4);
  }
}
