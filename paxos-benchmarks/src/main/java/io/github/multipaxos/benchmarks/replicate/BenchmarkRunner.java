package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.report.BenchmarkRun;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.logging.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Runs all measurements of a plan. Alternates between the systems for each load of each repeat, so
 * that background activity of the machine affects all systems equally.
 */
final class BenchmarkRunner {

  private static final double HIGH_COMPILER_SHARE = 0.05;

  private final BenchmarkPlan plan;
  private final Progress progress;

  BenchmarkRunner(BenchmarkPlan plan, Progress progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * Runs all measurements.
   *
   * @param each receives every run immediately, so that results are kept if a later run fails
   * @return all successful runs; failed runs are reported as progress only
   */
  List<BenchmarkRun> run(Consumer<BenchmarkRun> each) throws IOException, InterruptedException {
    List<BenchmarkRun> runs = new ArrayList<>();
    for (int repeat = 1; repeat <= plan.repeats(); repeat++) {
      for (LoadParameters load : plan.loads()) {
        for (ReplicatedSystem system : plan.systems()) {
          String name = "repeat " + repeat + ", " + load + ", " + system.name();
          progress.beginStep();
          Consumer<String> report = doing -> progress.report(name + " " + doing);
          try {
            Measurement measurement = new Measurement(system, load, plan.setting(), report);
            BenchmarkRun run = new BenchmarkRun(system.name(), load, repeat, measurement.run());
            runs.add(run);
            each.accept(run);
            report.accept(result(run.figures()));
          } catch (FailedRunException e) {
            report.accept("failed: " + e.getMessage());
          }
        }
      }
    }
    return runs;
  }

  /** Returns a one-line summary of a run. */
  static String result(Figures figures) {
    String result =
        String.format(
            Locale.ROOT,
            "%,.0f/s, p99 %,.0f µs",
            figures.operationsPerSecond(),
            figures.p99Micros());
    if (figures.compilerShare() > HIGH_COMPILER_SHARE) {
      result +=
          String.format(
              Locale.ROOT,
              "; JIT compilation took %.0f %% of the CPU time, use a longer --warmup",
              100 * figures.compilerShare());
    }
    return figures.failed() == 0 ? result : result + ", " + figures.failed() + " failed";
  }
}
