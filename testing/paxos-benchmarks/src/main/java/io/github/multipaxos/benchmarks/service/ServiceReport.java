package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.benchmarks.report.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The tables of the command {@code service}. Each ratio is that of two median rates. */
final class ServiceReport {

  private final Map<Cell, List<Turns.Result>> results;

  ServiceReport(Map<Cell, List<Turns.Result>> results) {
    this.results = results;
  }

  /** Returns the medians of each cell. */
  List<String> rates() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("request", "caller", "W", "requests/s", "p99 ms", "CPU µs/request", "JIT %"));
    for (Cell cell : results.keySet()) {
      rows.add(
          List.of(
              cell.operation().title(),
              cell.caller(),
              String.valueOf(cell.window()),
              number("%,.0f", median(cell, Turns.Result::rate)),
              number("%,.1f", median(cell, Turns.Result::p99Millis)),
              number("%,.1f", median(cell, Turns.Result::cpuMicros)),
              number("%.0f", 100 * median(cell, Turns.Result::compilerShare))));
    }
    return Table.aligned(rows, 2);
  }

  /** Returns the rates of this build as multiples of the others, or nothing if it ran alone. */
  List<String> ratios() {
    boolean hasBaseline = has(PaxosSide.BASELINE);
    boolean hasPostgres = has(PostgresSide.NAME);
    boolean hasHttp = has(PaxosSide.HTTP);
    if (!hasBaseline && !hasPostgres && !hasHttp) {
      return List.of();
    }
    List<String> header = new ArrayList<>(List.of("request", "caller", "W"));
    if (hasHttp) {
      header.add("HTTP gets of this");
    }
    if (hasBaseline) {
      header.add("of baseline");
    }
    if (hasPostgres) {
      header.addAll(List.of("of PostgreSQL at W", "of PostgreSQL at its best", "its best W"));
    }
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (Cell cell : results.keySet()) {
      if (cell.side().equals(PaxosSide.NAME)) {
        List<String> row = new ArrayList<>();
        row.addAll(List.of(cell.operation().title(), cell.caller(), String.valueOf(cell.window())));
        if (hasHttp) {
          row.add(ratio(cell.on(PaxosSide.HTTP), cell));
        }
        if (hasBaseline) {
          row.add(ratio(cell, cell.on(PaxosSide.BASELINE)));
        }
        if (hasPostgres) {
          Cell best = bestOfPostgres(cell.operation().inSql());
          row.add(ratio(cell, new Cell(best.operation(), PostgresSide.NAME, false, cell.window())));
          row.addAll(List.of(ratio(cell, best), String.valueOf(best.window())));
        }
        rows.add(row);
      }
    }
    return Table.aligned(rows, 2);
  }

  private boolean has(String side) {
    return results.keySet().stream().anyMatch(it -> it.side().equals(side));
  }

  private Cell bestOfPostgres(Operation operation) {
    return results.keySet().stream()
        .filter(it -> it.side().equals(PostgresSide.NAME) && it.operation() == operation)
        .max(Comparator.comparingDouble(it -> median(it, Turns.Result::rate)))
        .orElseThrow();
  }

  private String ratio(Cell cell, Cell other) {
    List<Turns.Result> own = turns(cell);
    List<Turns.Result> others = turns(other);
    if (own.isEmpty() || others.isEmpty()) {
      return "";
    }
    return Table.ratio(
        median(cell, Turns.Result::rate) / median(other, Turns.Result::rate),
        IntStream.range(0, others.size())
            .mapToObj(it -> own.get(it).rate() / others.get(it).rate()));
  }

  private List<Turns.Result> turns(Cell cell) {
    return results.getOrDefault(cell, List.of());
  }

  private double median(Cell cell, ToDoubleFunction<Turns.Result> figure) {
    return Spread.of(turns(cell).stream().map(figure::applyAsDouble).toList()).median();
  }

  private static String number(String format, double value) {
    return !Double.isFinite(value) ? "" : String.format(Locale.ROOT, format, value);
  }
}
