package io.github.multipaxos.benchmarks.report;

/** Creates runs with distinct figures for tests. */
final class SampleRuns {

  static final LoadParameters SMALL = new LoadParameters(128, 1);
  static final LoadParameters LARGE = new LoadParameters(16_384, 4096);

  private SampleRuns() {}

  static BenchmarkRun run(
      String system, LoadParameters load, int repeat, double operationsPerSecond) {
    return run(system, load, repeat, operationsPerSecond, Double.NaN);
  }

  static BenchmarkRun run(
      String system, LoadParameters load, int repeat, double operationsPerSecond, double ofLimit) {
    return new BenchmarkRun(
        system,
        load,
        repeat,
        new BenchmarkRun.Figures(
            operationsPerSecond,
            12.5,
            100.04,
            200,
            300,
            0.12345,
            0.0625,
            599,
            4096,
            3 << 20,
            1.5,
            7,
            2.5,
            0.25),
        ofLimit);
  }
}
