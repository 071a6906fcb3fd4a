package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.report.BenchmarkRun;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs all measurements of a plan, one system after the other. The speed of a machine drifts, so
 * {@code limit} stays up and is measured as close as possible to each measurement of another
 * system. A {@link Baseline} and the {@linkplain BenchmarkPlan#paths paths} take turns with the
 * system that they are compared with.
 */
final class BenchmarkRunner {

  private static final double HIGH_COMPILER_SHARE = 0.05;

  private final BenchmarkPlan plan;
  private final Progress progress;
  private final Function<ReplicatedSystem, MeasuredSystem> systems;
  private final Consumer<List<BenchmarkRun>> results;
  private final List<BenchmarkRun> runs = new ArrayList<>();
  private final Map<LoadParameters, Integer> limitRepeats = new HashMap<>();

  /**
   * Creates a runner for one use.
   *
   * @param results receives all runs so far after each change, so that an interruption loses none
   */
  BenchmarkRunner(
      BenchmarkPlan plan,
      Progress progress,
      Function<ReplicatedSystem, MeasuredSystem> systems,
      Consumer<List<BenchmarkRun>> results) {
    this.plan = plan;
    this.progress = progress;
    this.systems = systems;
    this.results = results;
  }

  /** Runs all measurements and returns the successful ones. Failures are reported as progress. */
  List<BenchmarkRun> run() throws IOException, InterruptedException {
    try (MeasuredSystem limit = plan.reference().map(systems).orElse(null)) {
      for (ReplicatedSystem system : plan.compared()) {
        if (limit != null && plan.setting().isDisturbedBy(system)) {
          measureBetween(system, limit);
        } else if (!(system instanceof Baseline) && !plan.paths().contains(system)) {
          measureAll(system, limit);
        }
      }
    }
    return List.copyOf(runs);
  }

  /** Compares a system with the mean rate of {@code limit} before its start and after its end. */
  private void measureBetween(ReplicatedSystem system, MeasuredSystem limit)
      throws IOException, InterruptedException {
    int first = runs.size();
    measureHalfOfRepeats(limit);
    measureAll(system, null);
    measureHalfOfRepeats(limit);
    List<BenchmarkRun> these = runs.subList(first, runs.size());
    List<BenchmarkRun> limits = these.stream().filter(run -> isLimit(run.system())).toList();
    these.replaceAll(
        run -> {
          double limitRate =
              limits.stream()
                  .filter(other -> other.load().equals(run.load()))
                  .mapToDouble(other -> other.figures().operationsPerSecond())
                  .average()
                  .orElse(Double.NaN);
          return compared(run.system(), run.load(), run.repeat(), run.figures(), limitRate);
        });
    results.accept(runs);
  }

  private void measureHalfOfRepeats(MeasuredSystem limit) throws IOException, InterruptedException {
    for (int repeat = 1; repeat <= plan.repeats(); repeat += 2) {
      for (LoadParameters load : plan.loads()) {
        measureLimit(limit, load);
      }
    }
  }

  private void measureAll(ReplicatedSystem system, @Nullable MeasuredSystem limit)
      throws IOException, InterruptedException {
    List<ReplicatedSystem> turns = new ArrayList<>(List.of(system));
    if (system.name().equals(plan.yardstick())) {
      turns.addAll(plan.paths());
    }
    List<String> names = turns.stream().map(ReplicatedSystem::name).toList();
    plan.baseline()
        .filter(it -> names.contains(it.of()))
        .ifPresent(it -> turns.add(names.indexOf(it.of()), it));
    Map<String, MeasuredSystem> measured = new LinkedHashMap<>();
    turns.forEach(each -> measured.put(each.name(), systems.apply(each)));
    try {
      for (int repeat = 1; repeat <= plan.repeats(); repeat++) {
        for (LoadParameters load : plan.loads()) {
          if (measured.size() > 1) {
            for (MeasuredSystem each : measured.values()) {
              prepare(each, load); // so that no warm-up separates the turns
            }
          }
          for (Map.Entry<String, MeasuredSystem> each : measured.entrySet()) {
            measureBeside(each.getKey(), each.getValue(), limit, load, repeat);
          }
        }
      }
    } finally {
      measured.values().forEach(MeasuredSystem::close);
    }
  }

  private static void prepare(MeasuredSystem system, LoadParameters load)
      throws IOException, InterruptedException {
    try {
      system.prepare(load);
    } catch (FailedRunException e) {
      // its measurement prepares it again, and reports the failure
    }
  }

  private void measureBeside(
      String name,
      MeasuredSystem measured,
      @Nullable MeasuredSystem limit,
      LoadParameters load,
      int repeat)
      throws IOException, InterruptedException {
    progress.beginStep();
    try {
      measured.prepare(load); // first, so that no warm-up separates the pair
      double limitRate = limit == null ? Double.NaN : measureLimit(limit, load);
      measure(name, measured, load, repeat, limitRate);
    } catch (FailedRunException e) {
      report(name, load, repeat, "failed: " + e.getMessage());
    }
  }

  /** Returns the rate of {@code limit}, or NaN if the measurement fails. */
  private double measureLimit(MeasuredSystem limit, LoadParameters load)
      throws IOException, InterruptedException {
    int repeat = limitRepeats.merge(load, 1, Integer::sum);
    try {
      limit.prepare(load);
      return measure(Systems.LIMIT, limit, load, repeat, Double.NaN);
    } catch (FailedRunException e) {
      report(Systems.LIMIT, load, repeat, "failed: " + e.getMessage());
      return Double.NaN;
    }
  }

  private double measure(
      String name, MeasuredSystem system, LoadParameters load, int repeat, double limitRate)
      throws IOException, InterruptedException, FailedRunException {
    report(name, load, repeat, "measuring");
    Figures figures = system.measure(load);
    runs.add(compared(name, load, repeat, figures, limitRate));
    results.accept(runs);
    report(name, load, repeat, result(figures));
    return figures.operationsPerSecond();
  }

  private static BenchmarkRun compared(
      String name, LoadParameters load, int repeat, Figures figures, double limitRate) {
    double ofLimit = isLimit(name) ? 1 : figures.operationsPerSecond() / limitRate;
    return new BenchmarkRun(name, load, repeat, figures, ofLimit);
  }

  private static boolean isLimit(String name) {
    return name.equals(Systems.LIMIT);
  }

  private void report(String name, LoadParameters load, int repeat, String doing) {
    progress.report("repeat " + repeat + ", " + load + ", " + name + " " + doing);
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
