package io.github.multipaxos.benchmarks.report;

import static io.github.multipaxos.benchmarks.report.SampleRuns.LARGE;
import static io.github.multipaxos.benchmarks.report.SampleRuns.SMALL;
import static io.github.multipaxos.benchmarks.report.SampleRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

  @Test
  void showsMediansAndTheRatioWithItsSpread() {
    List<BenchmarkRun> runs =
        List.of(
            run("limit", LARGE, 1, 1_000_000),
            run("paxos", LARGE, 1, 250_000, 0.25),
            run("limit", LARGE, 2, 1_000_000),
            run("paxos", LARGE, 2, 750_000, 0.75));

    List<String> lines = Table.lines(Summary.of(runs));

    assertThat(lines).hasSize(4);
    assertThat(lines.get(0)).contains("| bytes/op | disk B/op |");
    assertThat(lines.get(3))
        .startsWith("| 16 KiB, W=4,096 | paxos  |")
        .contains("|      500,000 | 0.50 (0.25..0.75) |")
        .contains("|      0.123 |       0.116 |        2.500 |       0.250 |")
        .contains("|      599 |     4,096 |");
  }

  @Test
  void dividesTheMediansOfTwoSystemsAndShowsTheRangeOfTheRepeats() {
    List<BenchmarkRun> runs =
        List.of(
            run("baseline", SMALL, 1, 100),
            run("paxos", SMALL, 1, 150),
            run("baseline", SMALL, 2, 200),
            run("paxos", SMALL, 2, 500),
            run("paxos", SMALL, 3, 900));

    assertThat(Table.ratios(runs, "paxos", "baseline").get(2)).contains("| 3.33 (1.50..2.50) |");
  }

  @Test
  void showsEachPathBesideTheReferenceWithItsCpuTime() {
    List<BenchmarkRun> runs =
        List.of(
            run("limit", SMALL, 1, 900),
            run("paxos", SMALL, 1, 400),
            run("paxos-exec", SMALL, 1, 100));

    List<String> lines = Table.paths(runs, List.of("paxos-exec"), "paxos");

    assertThat(lines).hasSize(4);
    assertThat(lines.get(3).replaceAll(" +", " "))
        .isEqualTo("| 128 B, W=1 | paxos-exec | 100 | 0.25 (0.25..0.25) | 1.23 | 1.16 |");
  }

  @Test
  void linesUp() {
    List<String> lines =
        Table.lines(Summary.of(List.of(run("paxos", SMALL, 1, 5), run("x", LARGE, 1, 5))));

    assertThat(lines).extracting(String::length).containsOnly(lines.get(0).length());
  }

  @Test
  void leavesOutWhatCannotBeKnown() {
    BenchmarkRun.Figures figures =
        new BenchmarkRun.Figures(
            1, 0, 1, 1, 1, Double.NaN, Double.NaN, 0, Double.NaN, 0, 0, 0, Double.NaN, Double.NaN);

    List<String> lines =
        Table.lines(Summary.of(List.of(new BenchmarkRun("paxos", SMALL, 1, figures, Double.NaN))));

    assertThat(lines.get(2)).doesNotContain("NaN");
  }
}
