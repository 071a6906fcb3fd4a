package io.github.multipaxos.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.report.ColdRun.Interval;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ColdReportTest {

  private static ColdRun run(String system, boolean isAfterKill, double compiled, long... rates) {
    Usage usage = new Usage(4, 1, 2000, 500, 64_000, 0);
    List<Interval> intervals =
        LongStream.of(rates)
            .mapToObj(rate -> new Interval(5, 5 * rate, 1500, 7, 0, usage))
            .toList();
    return new ColdRun(system, SampleRuns.SMALL, 1, isAfterKill, intervals, compiled);
  }

  @Test
  void comparesSecondsTenToTwentyWithTheBestPeer() {
    ColdReport report =
        new ColdReport(
            List.of(
                run("paxos", false, 6, 1, 2, 100, 300, 9),
                run("baseline", false, 10, 1, 1, 100, 100, 1),
                run("limit", false, 1, 1, 1, 800, 800, 1),
                run("aeron", false, 1, 900, 900, 50, 50, 900),
                run("jgroups", false, 1, 1, 1, 400, 400, 1),
                run("jgroups", true, 1, 1, 1, 999, 999, 1)));

    List<String> summary =
        report.summary(Set.of("aeron", "jgroups")::contains, "limit", "baseline");

    assertThat(summary.get(2).replaceAll(" +", " "))
        .isEqualTo(
            "| start | 128 B, W=1 | paxos | 200 | 0.50 (0.50..0.50) | 0.25 (0.25..0.25)"
                + " | 2.00 (2.00..2.00) | 400.000 | 300.000 | 2.000 | 0.500 | 64 | 6.0"
                + " | 0.60 (0.60..0.60) |");
    assertThat(report.intervals().get(2).replaceAll(" +", " "))
        .endsWith("| 1 (1.5) | 2 (1.5) | 100 (1.5) | 300 (1.5) | 9 (1.5) | 7 |");
  }
}
