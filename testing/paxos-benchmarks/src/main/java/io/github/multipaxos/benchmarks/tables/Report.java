package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.benchmarks.report.Table;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Figures with what they are compared to. Repeated measurements of a figure give its median. */
final class Report {

  private record Pair(double value, double reference) {}

  private final Map<List<String>, List<Pair>> figures = new LinkedHashMap<>();
  private final PrintWriter out;

  /** Creates a report that is not printed. */
  Report() {
    this(new PrintWriter(Writer.nullWriter()));
  }

  Report(PrintWriter out) {
    this.out = out;
  }

  /** Prints the figures so far, and forgets them. */
  void print() {
    if (!figures.isEmpty()) {
      lines().forEach(out::println);
      out.println();
      out.flush();
      figures.clear();
    }
  }

  void add(String figure, double value) {
    add(figure, value, "", 0);
  }

  void add(String figure, double value, String against, double reference) {
    figures
        .computeIfAbsent(List.of(figure, against), key -> new ArrayList<>())
        .add(new Pair(value, reference));
  }

  List<String> lines() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("figure", "against", "value", "reference", "ratio (range)"));
    figures.forEach(
        (names, pairs) -> {
          boolean hasRatio = pairs.stream().allMatch(it -> it.reference() > 0);
          rows.add(
              List.of(
                  names.get(0),
                  names.get(1),
                  number(median(pairs, Pair::value)),
                  hasRatio ? number(median(pairs, Pair::reference)) : "",
                  hasRatio ? ratio(pairs) : ""));
        });
    return Table.aligned(rows, 2);
  }

  private static double median(List<Pair> pairs, ToDoubleFunction<Pair> part) {
    return Spread.of(pairs.stream().map(part::applyAsDouble).toList()).median();
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%,.1f", value);
  }

  /** Returns the ratio of the two medians, and the range of single turns. */
  private static String ratio(List<Pair> pairs) {
    double ratio = median(pairs, Pair::value) / median(pairs, Pair::reference);
    Spread it = Spread.of(pairs.stream().map(pair -> pair.value() / pair.reference()).toList());
    return pairs.size() == 1
        ? String.format(Locale.ROOT, "%.2f", ratio)
        : String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", ratio, it.min(), it.max());
  }
}
