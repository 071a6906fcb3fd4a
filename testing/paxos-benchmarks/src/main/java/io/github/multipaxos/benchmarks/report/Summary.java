package io.github.multipaxos.benchmarks.report;

import io.github.multipaxos.benchmarks.child.Systems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * All runs of one system under one load.
 *
 * @param system the name of the system
 * @param load the load on the system
 * @param runs the runs, ordered by repeat
 * @param ratio the median throughput relative to that of {@code limit}, with the range of single
 *     repeats; empty if {@code limit} was not measured
 */
public record Summary(
    String system, LoadParameters load, List<BenchmarkRun> runs, Optional<Spread> ratio) {

  /** Copies the runs. */
  public Summary {
    runs = List.copyOf(runs);
  }

  /** Summarizes runs, ordered by load, then by the order in which the systems were measured. */
  public static List<Summary> of(List<BenchmarkRun> runs) {
    SortedMap<LoadParameters, List<String>> systems = new TreeMap<>();
    for (BenchmarkRun run : runs) {
      List<String> names = systems.computeIfAbsent(run.load(), load -> new ArrayList<>());
      if (!names.contains(run.system())) {
        names.add(run.system());
      }
    }
    List<Summary> summaries = new ArrayList<>();
    systems.forEach((load, names) -> names.forEach(name -> summaries.add(of(runs, load, name))));
    return summaries;
  }

  private static Summary of(List<BenchmarkRun> runs, LoadParameters load, String system) {
    List<BenchmarkRun> own = select(runs, load, system);
    List<Double> ratios =
        own.stream().map(BenchmarkRun::ofLimit).filter(it -> !it.isNaN()).toList();
    List<BenchmarkRun> limits = select(runs, load, Systems.LIMIT);
    if (ratios.isEmpty() || limits.isEmpty()) {
      return new Summary(system, load, own, Optional.empty());
    }
    Spread range = Spread.of(ratios);
    Spread ratio = new Spread(medianRate(own) / medianRate(limits), range.min(), range.max());
    return new Summary(system, load, own, Optional.of(ratio));
  }

  private static double medianRate(List<BenchmarkRun> runs) {
    return Spread.of(runs.stream().map(it -> it.figures().operationsPerSecond()).toList()).median();
  }

  private static List<BenchmarkRun> select(
      List<BenchmarkRun> runs, LoadParameters load, String system) {
    return runs.stream()
        .filter(run -> run.load().equals(load) && run.system().equals(system))
        .toList();
  }

  /** Returns the spread of one figure over all runs. */
  public Spread spread(ToDoubleFunction<BenchmarkRun.Figures> figure) {
    return Spread.of(runs.stream().map(run -> figure.applyAsDouble(run.figures())).toList());
  }
}
