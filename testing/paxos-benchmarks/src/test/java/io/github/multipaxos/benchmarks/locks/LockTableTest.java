package io.github.multipaxos.benchmarks.locks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LockTableTest {

  private final LockTable table = new LockTable(List.of("ours"));

  @Test
  void comparesWithTheHighestRateAndTheLowestLatencyOfAnyPeer() {
    for (double rate : List.of(1000.0, 3000.0, 1200.0)) {
      table.add("ours", Cell.ONE_CLIENT, new Sample(rate, 0, 0));
    }
    table.add("a", Cell.ONE_CLIENT, new Sample(400, 0, 0));
    table.add("b", Cell.ONE_CLIENT, new Sample(600, 0, 0));
    table.add("ours", Cell.WATCH, new Sample(1, 0.5, 6));
    table.add("a", Cell.WATCH, new Sample(1, 1, 8));
    table.add("b", Cell.WATCH, new Sample(1, 2, 4));

    assertThat(table.lines())
        .map(line -> line.replaceAll(" +", " "))
        .contains(
            "| ours | 1,200 (1,000..3,000) | | | 0.50 (0.50..0.50) | 6.00 (6.00..6.00) |",
            "| ours / better peer | 2.00 | | | 0.50 | 1.50 |");
  }

  @Test
  void hasNoRatioWithoutAPeer() {
    table.add("ours", Cell.ONE_CLIENT, new Sample(1, 0, 0));

    assertThat(table.lines()).hasSize(3);
  }
}
