package io.github.multipaxos.benchmarks.report;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The first seconds of one system under one load.
 *
 * @param system the name of the system
 * @param load the load on the system
 * @param repeat the number of the repeat, starting at 1
 * @param isAfterKill whether the time counts from a kill of the leader, not from the first command
 * @param intervals the results of each {@link #INTERVAL_SECONDS}; the last may be shorter
 * @param compilerSeconds the CPU time of the compilers since the processes' start, or since the
 *     kill
 */
public record ColdRun(
    String system,
    LoadParameters load,
    int repeat,
    boolean isAfterKill,
    List<Interval> intervals,
    double compilerSeconds) {

  /** The length of an interval. */
  public static final int INTERVAL_SECONDS = 5;

  /**
   * The results of one interval.
   *
   * @param seconds its measured length
   * @param operations the completed operations
   * @param p99Micros the 99th percentile of their latency; NaN without any
   * @param longestGapMillis the longest time without a completed proposal
   * @param failed the operations that failed or have an unknown outcome
   * @param usage what the processes used
   */
  public record Interval(
      double seconds,
      long operations,
      double p99Micros,
      double longestGapMillis,
      long failed,
      Usage usage) {

    /** Returns the operations per second. */
    public double rate() {
      return operations / seconds;
    }
  }

  /** Copies the intervals. */
  public ColdRun {
    intervals = List.copyOf(intervals);
  }

  /** Returns the event from which the time counts. */
  public String after() {
    return isAfterKill ? "kill" : "start";
  }

  /** Returns the operations per second in seconds 10 to 20, or NaN if the run ended before them. */
  double rate() {
    return sum(Interval::operations) / sum(Interval::seconds);
  }

  /** Returns what an operation used in seconds 10 to 20, or NaN if the run ended before them. */
  double each(ToDoubleFunction<Usage> used) {
    return sum(it -> used.applyAsDouble(it.usage())) / sum(Interval::operations);
  }

  private double sum(ToDoubleFunction<Interval> figure) {
    return intervals.size() < 4
        ? Double.NaN
        : intervals.subList(2, 4).stream().mapToDouble(figure).sum();
  }
}
