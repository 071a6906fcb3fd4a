package io.github.multipaxos.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Formats summaries as a Markdown table with aligned columns. */
public final class Table {

  private static final List<String> HEADER =
      List.of(
          "payload, window",
          "system",
          "operations/s",
          "of limit",
          "reads/s",
          "p50 µs",
          "p99 µs",
          "p99.9 µs",
          "CPU s/100k",
          "without JIT",
          "r+w calls/op",
          "wake-ups/op",
          "bytes/op",
          "disk B/op",
          "peak MiB",
          "gap ms");
  private static final int TEXT_COLUMNS = 2;
  private static final double MEBI = 1 << 20;

  /** Converts seconds for 100,000 operations to microseconds for one. */
  private static final double MICROS_EACH = 10;

  private Table() {}

  /** Returns the lines of the table. The figures are medians of all repeats. */
  public static List<String> lines(List<Summary> summaries) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(HEADER);
    summaries.forEach(summary -> rows.add(row(summary)));
    return aligned(rows, TEXT_COLUMNS);
  }

  /** Returns a table of one system's figures as ratios to those of another. */
  public static List<String> ratios(List<BenchmarkRun> runs, String system, String other) {
    List<ToDoubleFunction<BenchmarkRun.Figures>> figures =
        List.of(
            BenchmarkRun.Figures::operationsPerSecond,
            BenchmarkRun.Figures::p50Micros,
            BenchmarkRun.Figures::cpuSecondsPer100k,
            BenchmarkRun.Figures::ownCpuSecondsPer100k);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of(system + " of " + other, "operations/s", "p50", "CPU", "without JIT"));
    for (Summary summary : Summary.of(runs)) {
      if (summary.system().equals(system)) {
        List<String> row = new ArrayList<>(List.of(summary.load().toString()));
        for (ToDoubleFunction<BenchmarkRun.Figures> figure : figures) {
          row.add(ratio(summary, runs, other, figure));
        }
        rows.add(row);
      }
    }
    return aligned(rows, 1);
  }

  /** Returns a table of the rates and CPU times of some systems beside those of another. */
  public static List<String> paths(List<BenchmarkRun> runs, List<String> systems, String other) {
    ToDoubleFunction<BenchmarkRun.Figures> rate = BenchmarkRun.Figures::operationsPerSecond;
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "payload, window",
            "system",
            "operations/s",
            "of " + other,
            "CPU µs/op",
            "without JIT"));
    for (Summary summary : Summary.of(runs)) {
      if (summary.system().equals(other) || systems.contains(summary.system())) {
        rows.add(
            List.of(
                summary.load().toString(),
                summary.system(),
                number("%,.0f", summary, rate),
                ratio(summary, runs, other, rate),
                number("%,.2f", summary, it -> it.cpuSecondsPer100k() * MICROS_EACH),
                number("%,.2f", summary, it -> it.ownCpuSecondsPer100k() * MICROS_EACH)));
      }
    }
    return aligned(rows, TEXT_COLUMNS);
  }

  private static String ratio(
      Summary own,
      List<BenchmarkRun> runs,
      String other,
      ToDoubleFunction<BenchmarkRun.Figures> figure) {
    return Summary.of(runs).stream()
        .filter(it -> it.system().equals(other) && it.load().equals(own.load()))
        .map(
            it ->
                ratio(
                    own.spread(figure).median() / it.spread(figure).median(),
                    own.runs().stream().map(run -> quotient(run, runs, other, figure))))
        .findFirst()
        .orElse("");
  }

  private static double quotient(
      BenchmarkRun run,
      List<BenchmarkRun> runs,
      String other,
      ToDoubleFunction<BenchmarkRun.Figures> figure) {
    return runs.stream()
        .filter(it -> it.system().equals(other))
        .filter(it -> it.load().equals(run.load()) && it.repeat() == run.repeat())
        .mapToDouble(it -> figure.applyAsDouble(run.figures()) / figure.applyAsDouble(it.figures()))
        .findFirst()
        .orElse(Double.NaN);
  }

  /** Returns the lines of a table whose first row is its header. Text columns come first. */
  public static List<String> aligned(List<List<String>> rows, int textColumns) {
    int[] widths = new int[rows.get(0).size()];
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    List<String> lines = new ArrayList<>();
    rows.forEach(row -> lines.add(line(row, widths, textColumns)));
    lines.add(1, rule(widths, textColumns));
    return lines;
  }

  private static List<String> row(Summary summary) {
    return List.of(
        summary.load().toString(),
        summary.system(),
        number("%,.0f", summary, BenchmarkRun.Figures::operationsPerSecond),
        summary.ratio().map(Table::ratio).orElse(""),
        number("%,.0f", summary, BenchmarkRun.Figures::readsPerSecond),
        number("%,.0f", summary, BenchmarkRun.Figures::p50Micros),
        number("%,.0f", summary, BenchmarkRun.Figures::p99Micros),
        number("%,.0f", summary, BenchmarkRun.Figures::p999Micros),
        number("%.3f", summary, BenchmarkRun.Figures::cpuSecondsPer100k),
        number("%.3f", summary, BenchmarkRun.Figures::ownCpuSecondsPer100k),
        number("%.3f", summary, BenchmarkRun.Figures::callsEach),
        number("%.3f", summary, BenchmarkRun.Figures::wakeUpsEach),
        number("%,.0f", summary, BenchmarkRun.Figures::allocatedBytesEach),
        number("%,.0f", summary, BenchmarkRun.Figures::writtenBytesEach),
        number("%,.0f", summary, figures -> figures.peakBytes() / MEBI),
        number("%,.1f", summary, BenchmarkRun.Figures::longestGapMillis));
  }

  private static String number(
      String format, Summary summary, ToDoubleFunction<BenchmarkRun.Figures> figure) {
    double median = summary.spread(figure).median();
    return Double.isNaN(median) ? "" : String.format(Locale.ROOT, format, median);
  }

  /**
   * Returns a ratio of two medians, with the range of the ratios within single turns. Returns
   * nothing if either is unknown.
   */
  public static String ratio(double ofMedians, Stream<Double> ofTurns) {
    List<Double> known = ofTurns.filter(Double::isFinite).toList();
    if (known.isEmpty() || !Double.isFinite(ofMedians)) {
      return "";
    }
    Spread range = Spread.of(known);
    return ratio(new Spread(ofMedians, range.min(), range.max()));
  }

  private static String ratio(Spread ratio) {
    return String.format(
        Locale.ROOT, "%.2f (%.2f..%.2f)", ratio.median(), ratio.min(), ratio.max());
  }

  private static String line(List<String> row, int[] widths, int textColumns) {
    StringBuilder line = new StringBuilder("|");
    for (int i = 0; i < widths.length; i++) {
      String pad = " ".repeat(widths[i] - row.get(i).length());
      line.append(' ');
      line.append(i < textColumns ? row.get(i) + pad : pad + row.get(i));
      line.append(" |");
    }
    return line.toString();
  }

  private static String rule(int[] widths, int textColumns) {
    StringBuilder line = new StringBuilder("|");
    for (int i = 0; i < widths.length; i++) {
      line.append("-".repeat(widths[i] + 1)).append(i < textColumns ? "-|" : ":|");
    }
    return line.toString();
  }
}
