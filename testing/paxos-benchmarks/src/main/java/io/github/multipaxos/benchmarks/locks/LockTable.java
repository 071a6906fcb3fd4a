package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.benchmarks.report.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Collects the samples of {@code locks} and formats their medians as a Markdown table. */
final class LockTable {

  private static final List<Column> COLUMNS =
      List.of(
          new Column("cycles/s, " + Cell.ONE_CLIENT.title(), Cell.ONE_CLIENT, Sample::perSecond),
          new Column("hand-overs/s, " + Cell.ONE_LOCK.title(), Cell.ONE_LOCK, Sample::perSecond),
          new Column("cycles/s, " + Cell.MANY_LOCKS.title(), Cell.MANY_LOCKS, Sample::perSecond),
          new Column("watch p50 ms", Cell.WATCH, Sample::p50Millis),
          new Column("watch p99 ms", Cell.WATCH, Sample::p99Millis));

  private final List<String> ours;
  private final Map<String, Map<Cell, List<Sample>>> rows = new LinkedHashMap<>();

  private record Column(String title, Cell cell, ToDoubleFunction<Sample> figure) {}

  /** Creates a table in which the given rows are compared with the best of the others. */
  LockTable(List<String> ours) {
    this.ours = ours;
  }

  void add(String row, Cell cell, Sample sample) {
    rows.computeIfAbsent(row, name -> new EnumMap<>(Cell.class))
        .computeIfAbsent(cell, name -> new ArrayList<>())
        .add(sample);
  }

  List<String> lines() {
    List<List<String>> lines = new ArrayList<>();
    lines.add(line("system", Column::title));
    for (String row : rows.keySet()) {
      lines.add(line(row, column -> spread(row, column).map(it -> text(it, column)).orElse("")));
    }
    if (!ours.containsAll(rows.keySet())) {
      for (String row : ours) {
        if (rows.containsKey(row)) {
          lines.add(line(row + " / better peer", column -> ratio(row, column)));
        }
      }
    }
    return Table.aligned(lines, 1);
  }

  private static List<String> line(String first, Function<Column, String> cells) {
    return Stream.concat(Stream.of(first), COLUMNS.stream().map(cells)).toList();
  }

  private Optional<Spread> spread(String row, Column column) {
    return Optional.ofNullable(rows.getOrDefault(row, Map.of()).get(column.cell()))
        .map(all -> Spread.of(all.stream().map(column.figure()::applyAsDouble).toList()));
  }

  private static String text(Spread spread, Column column) {
    String format = column.cell() == Cell.WATCH ? "%.2f (%.2f..%.2f)" : "%,.0f (%,.0f..%,.0f)";
    return String.format(Locale.ROOT, format, spread.median(), spread.min(), spread.max());
  }

  private String ratio(String row, Column column) {
    Comparator<Double> better =
        column.cell() == Cell.WATCH ? Comparator.reverseOrder() : Comparator.naturalOrder();
    return rows.keySet().stream()
        .filter(other -> !ours.contains(other))
        .flatMap(peer -> spread(peer, column).stream())
        .map(Spread::median)
        .max(better)
        .flatMap(best -> spread(row, column).map(own -> own.median() / best))
        .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio))
        .orElse("");
  }
}
