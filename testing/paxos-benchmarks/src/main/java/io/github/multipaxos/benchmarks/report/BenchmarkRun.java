package io.github.multipaxos.benchmarks.report;

/**
 * One measurement of one system.
 *
 * @param system the name of the system
 * @param load the load on the system
 * @param repeat the number of the repeat, starting at 1
 * @param figures the results
 * @param ofLimit the rate as a fraction of that of {@code limit} at about the same time; NaN if
 *     that was not measured
 */
public record BenchmarkRun(
    String system, LoadParameters load, int repeat, Figures figures, double ofLimit) {

  /**
   * The results of a run.
   *
   * @param operationsPerSecond completed proposals and reads per second
   * @param readsPerSecond completed reads per second
   * @param p50Micros the median latency
   * @param p99Micros the 99th percentile of the latency
   * @param p999Micros the 99.9th percentile of the latency
   * @param cpuSecondsPer100k CPU seconds of all replica processes per 100,000 operations
   * @param compilerShare the share of the just-in-time compilers in that CPU time; a high value
   *     means that the warm-up was too short
   * @param allocatedBytesEach bytes allocated per operation in the process that receives the load
   * @param writtenBytesEach bytes that each replica process wrote to disk per operation, including
   *     preallocated files; NaN if unknown
   * @param peakBytes the highest resident memory of any replica process since its start
   * @param longestGapMillis the longest time without a completed proposal
   * @param failed the number of operations that failed or have an unknown outcome
   * @param callsEach see {@link Usage#calls}, per operation
   * @param wakeUpsEach see {@link Usage#wakeUps}, per operation
   */
  public record Figures(
      double operationsPerSecond,
      double readsPerSecond,
      double p50Micros,
      double p99Micros,
      double p999Micros,
      double cpuSecondsPer100k,
      double compilerShare,
      double allocatedBytesEach,
      double writtenBytesEach,
      long peakBytes,
      double longestGapMillis,
      long failed,
      double callsEach,
      double wakeUpsEach) {

    /** Returns {@link #cpuSecondsPer100k} without the time of the compilers. */
    public double ownCpuSecondsPer100k() {
      return cpuSecondsPer100k * (1 - compilerShare);
    }
  }
}
