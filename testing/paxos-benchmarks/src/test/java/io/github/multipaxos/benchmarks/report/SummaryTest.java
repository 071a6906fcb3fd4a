package io.github.multipaxos.benchmarks.report;

import static io.github.multipaxos.benchmarks.report.SampleRuns.LARGE;
import static io.github.multipaxos.benchmarks.report.SampleRuns.SMALL;
import static io.github.multipaxos.benchmarks.report.SampleRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {

  @Test
  void dividesTheMediansAndSpreadsTheRatiosOfAllRepeats() {
    List<BenchmarkRun> runs =
        List.of(
            run("limit", SMALL, 1, 100, 1),
            run("paxos", SMALL, 1, 80, 0.8),
            run("limit", SMALL, 2, 1000),
            run("paxos", SMALL, 2, 500, 0.5),
            run("limit", SMALL, 3, 10),
            run("paxos", SMALL, 3, 6, 0.6));

    List<Summary> summaries = Summary.of(runs);

    assertThat(summaries).extracting(Summary::system).containsExactly("limit", "paxos");
    assertThat(summaries.get(0).ratio()).hasValue(new Spread(1, 1, 1));
    assertThat(summaries.get(1).ratio()).hasValue(new Spread(0.8, 0.5, 0.8));
    assertThat(summaries.get(1).spread(BenchmarkRun.Figures::operationsPerSecond))
        .isEqualTo(new Spread(80, 6, 500));
  }

  @Test
  void separatesLoads() {
    List<BenchmarkRun> runs =
        List.of(
            run("limit", LARGE, 1, 50),
            run("paxos", LARGE, 1, 10, 0.2),
            run("limit", SMALL, 1, 50),
            run("paxos", SMALL, 1, 40, 0.8));

    List<Summary> summaries = Summary.of(runs);

    assertThat(summaries).extracting(Summary::load).containsExactly(SMALL, SMALL, LARGE, LARGE);
    assertThat(summaries.get(1).ratio().orElseThrow().median()).isEqualTo(0.8);
    assertThat(summaries.get(3).ratio().orElseThrow().median()).isEqualTo(0.2);
  }

  @Test
  void omitsTheRatioOfARepeatWithoutTheReference() {
    List<BenchmarkRun> runs =
        List.of(
            run("paxos", SMALL, 1, 1), run("limit", SMALL, 2, 10), run("paxos", SMALL, 2, 5, 0.5));

    List<Summary> summaries = Summary.of(runs);

    assertThat(summaries.get(0).ratio()).hasValue(new Spread(0.3, 0.5, 0.5));
  }

  @Test
  void hasNoRatioWithoutAReference() {
    List<Summary> summaries = Summary.of(List.of(run("paxos", SMALL, 1, 5)));

    assertThat(summaries.get(0).ratio()).isEmpty();
  }
}
