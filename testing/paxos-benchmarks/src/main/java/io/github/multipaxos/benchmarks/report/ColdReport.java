package io.github.multipaxos.benchmarks.report;

import io.github.multipaxos.benchmarks.report.ColdRun.Interval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Formats cold runs. Figures are medians of the repeats, and a ratio compares within a repeat. */
public final class ColdReport {

  private static final List<String> NAMES = List.of("after", "payload, window", "system");

  private final List<ColdRun> runs;

  /** Creates a report of runs with the same number of intervals. */
  public ColdReport(List<ColdRun> runs) {
    this.runs = List.copyOf(runs);
  }

  /** Returns a table with the rate and the 99th percentile in milliseconds of each interval. */
  public List<String> intervals() {
    int count = runs.isEmpty() ? 0 : runs.get(0).intervals().size();
    List<String> header = new ArrayList<>(NAMES);
    for (int i = 0; i < count; i++) {
      header.add("from " + i * ColdRun.INTERVAL_SECONDS + " s");
    }
    header.add("gap ms");
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (List<ColdRun> repeats : groups()) {
      List<String> row = names(repeats.get(0));
      for (int i = 0; i < count; i++) {
        int at = i;
        row.add(
            median("%,.0f", repeats, run -> run.intervals().get(at).rate())
                + median(" (%,.1f)", repeats, run -> run.intervals().get(at).p99Micros() / 1e3));
      }
      row.add(median("%,.0f", repeats, ColdReport::longestGapMillis));
      rows.add(row);
    }
    return Table.aligned(rows, NAMES.size());
  }

  private static double longestGapMillis(ColdRun run) {
    return run.intervals().stream().mapToDouble(Interval::longestGapMillis).max().orElse(0);
  }

  /** Returns a table of seconds 10 to 20, and of the compilers' CPU time in the whole run. */
  public List<String> summary(Predicate<String> isPeer, String limit, String baseline) {
    List<String> header = new ArrayList<>(NAMES);
    header.addAll(
        List.of(
            "operations/s",
            "of best peer",
            "of limit",
            "of baseline",
            "CPU s/100k",
            "without JIT",
            "r+w calls/op",
            "wake-ups/op",
            "bytes/op",
            "JIT s",
            "JIT of baseline"));
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (List<ColdRun> repeats : groups()) {
      List<String> row = names(repeats.get(0));
      row.add(median("%,.0f", repeats, ColdRun::rate));
      row.add(ratio(repeats, isPeer, ColdRun::rate));
      row.add(ratio(repeats, limit::equals, ColdRun::rate));
      row.add(ratio(repeats, baseline::equals, ColdRun::rate));
      row.add(median("%.3f", repeats, run -> 1e5 * run.each(Usage::cpuSeconds)));
      row.add(
          median(
              "%.3f",
              repeats, run -> 1e5 * run.each(it -> it.cpuSeconds() - it.compilerSeconds())));
      row.add(median("%.3f", repeats, run -> run.each(Usage::calls)));
      row.add(median("%.3f", repeats, run -> run.each(Usage::wakeUps)));
      row.add(median("%,.0f", repeats, run -> run.each(Usage::allocatedBytes)));
      row.add(median("%.1f", repeats, ColdRun::compilerSeconds));
      row.add(ratio(repeats, baseline::equals, ColdRun::compilerSeconds));
      rows.add(row);
    }
    return Table.aligned(rows, NAMES.size());
  }

  /** Returns comma-separated values: a header line and one line per interval. */
  public List<String> csv() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "system,payload_bytes,window,repeat,after,from_second,seconds,operations,p99_micros,"
            + "longest_gap_millis,failed,cpu_seconds,compiler_seconds,calls,wake_ups,"
            + "allocated_bytes,written_bytes");
    for (ColdRun run : runs) {
      for (int i = 0; i < run.intervals().size(); i++) {
        Interval interval = run.intervals().get(i);
        Usage usage = interval.usage();
        lines.add(
            String.format(
                Locale.ROOT,
                "%s,%d,%d,%d,%s,%d,%.3f,%d,%.1f,%.1f,%d,%.2f,%.2f,%.0f,%.0f,%.0f,%.0f",
                run.system(),
                run.load().payloadBytes(),
                run.load().window(),
                run.repeat(),
                run.after(),
                i * ColdRun.INTERVAL_SECONDS,
                interval.seconds(),
                interval.operations(),
                interval.p99Micros(),
                interval.longestGapMillis(),
                interval.failed(),
                usage.cpuSeconds(),
                usage.compilerSeconds(),
                usage.calls(),
                usage.wakeUps(),
                usage.allocatedBytes(),
                usage.writtenBytes()));
      }
    }
    return lines;
  }

  /** Returns the repeats of each row. */
  private Collection<List<ColdRun>> groups() {
    return runs.stream()
        .sorted(Comparator.comparing(ColdRun::isAfterKill).thenComparing(ColdRun::load))
        .collect(Collectors.groupingBy(ColdReport::names, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static List<String> names(ColdRun run) {
    return new ArrayList<>(List.of(run.after(), run.load().toString(), run.system()));
  }

  private static String median(
      String format, List<ColdRun> repeats, ToDoubleFunction<ColdRun> figure) {
    double median = median(repeats, figure);
    return Double.isNaN(median) ? "" : String.format(Locale.ROOT, format, median);
  }

  private static double median(List<ColdRun> repeats, ToDoubleFunction<ColdRun> figure) {
    List<Double> known =
        repeats.stream().map(figure::applyAsDouble).filter(Double::isFinite).toList();
    return known.isEmpty() ? Double.NaN : Spread.of(known).median();
  }

  private String ratio(
      List<ColdRun> repeats, Predicate<String> others, ToDoubleFunction<ColdRun> figure) {
    ColdRun own = repeats.get(0);
    double highestMedian =
        groups().stream()
            .filter(it -> others.test(it.get(0).system()) && it.get(0).load().equals(own.load()))
            .filter(it -> it.get(0).isAfterKill() == own.isAfterKill())
            .mapToDouble(it -> median(it, figure))
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    return Table.ratio(
        median(repeats, figure) / highestMedian,
        repeats.stream().map(run -> figure.applyAsDouble(run) / highest(run, others, figure)));
  }

  private double highest(
      ColdRun beside, Predicate<String> systems, ToDoubleFunction<ColdRun> figure) {
    return runs.stream()
        .filter(run -> systems.test(run.system()) && run.load().equals(beside.load()))
        .filter(run -> run.repeat() == beside.repeat() && run.isAfterKill() == beside.isAfterKill())
        .mapToDouble(figure)
        .max()
        .orElse(Double.NaN);
  }
}
