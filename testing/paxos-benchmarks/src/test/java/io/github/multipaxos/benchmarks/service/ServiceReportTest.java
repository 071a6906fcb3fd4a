package io.github.multipaxos.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ServiceReportTest {

  private final Map<Cell, List<Turns.Result>> results = new LinkedHashMap<>();

  private void add(String side, int window, double... rates) {
    results.put(
        new Cell(Operation.TRANSFER, side, false, window),
        DoubleStream.of(rates).mapToObj(it -> new Turns.Result(it, 1, 7, 0)).toList());
  }

  @Test
  void dividesThePrintedRatesAndShowsTheRangeOfSingleTurns() {
    add(PaxosSide.NAME, 16, 100, 400, 200);
    add(PaxosSide.BASELINE, 16, 80, 200, 50);
    add(PostgresSide.NAME, 16, 10, 20, 10);
    add(PostgresSide.NAME, 64, 50, 40, 40);
    add(PostgresSide.NAME, 256, 900, 30, 30);

    List<String> lines = new ServiceReport(results).ratios();

    assertThat(lines).hasSize(3);
    assertThat(lines.get(2).replaceAll(" +", " "))
        .isEqualTo(
            "| transfer | paxos, remote | 16 | 2.50 (1.25..4.00) | 20.00 (10.00..20.00)"
                + " | 5.00 (2.00..10.00) | 64 |");
  }

  @Test
  void comparesAReadWithALeaseWithTheReadOfPostgres() {
    results.put(
        new Cell(Operation.LEASE_READ, PaxosSide.NAME, false, 16),
        List.of(new Turns.Result(300, 1, 7, 0)));
    results.put(
        new Cell(Operation.READ, PostgresSide.NAME, false, 16),
        List.of(new Turns.Result(200, 1, 7, 0)));

    assertThat(new ServiceReport(results).ratios().get(2).replaceAll(" +", " "))
        .endsWith("| 16 | 1.50 (1.50..1.50) | 1.50 (1.50..1.50) | 16 |");
  }

  @Test
  void omitsARatioForAWindowThatPostgresDidNotRun() {
    add(PaxosSide.NAME, 4096, 100);
    add(PostgresSide.NAME, 64, 50);

    assertThat(new ServiceReport(results).ratios().get(2).replaceAll(" +", " "))
        .isEqualTo("| transfer | paxos, remote | 4096 | | 2.00 (2.00..2.00) | 64 |");
  }
}
