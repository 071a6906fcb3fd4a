package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMemoryTest {

  @ParameterizedTest
  @CsvSource({
    "7, a, 7, 100, SAME, SAME",
    "7, b, 7, 100, OTHER, OTHER",
    "7, a, 8, 100, OTHER, OTHER",
    "7, a, 0, 100, UNSURE, OTHER",
    "7, a, 7, 99, SAME, OTHER",
    "0, a, 0, 100, SAME, SAME",
    "0, a, 7, 100, SAME, SAME",
    "0, a, 0, 99, UNSURE, OTHER",
    "0, a, 7, 99, UNSURE, OTHER"
  })
  void allowsAWelcomeToLagOnlyForAWhile(
      long knownId,
      String name,
      long id,
      long slot,
      ClusterMemory.Verdict atOnce,
      ClusterMemory.Verdict later) {
    FakeClock clock = new FakeClock();
    ClusterMemory memory = new ClusterMemory(clock);
    memory.onCluster("a", knownId);
    memory.onSlot(100);

    assertThat(memory.judge(name, id, slot, clock.nanos())).isEqualTo(atOnce);
    clock.advance(3000);
    var _ = memory.judge(name, id, slot, clock.nanos());
    clock.advance(1000);
    assertThat(memory.judge(name, id, slot, clock.nanos())).isEqualTo(later);
  }

  @Test
  void givesUpNoClusterForOneStaleWelcome() {
    FakeClock clock = new FakeClock();
    ClusterMemory memory = new ClusterMemory(clock);
    memory.onCluster("a", 7);
    memory.onSlot(100);

    for (int outage = 0; outage < 2; outage++) {
      clock.advance(60_000);
      assertThat(memory.judge("a", 7, 99, clock.nanos())).isEqualTo(ClusterMemory.Verdict.UNSURE);
      clock.advance(750);
      assertThat(memory.judge("a", 7, 99, clock.nanos())).isEqualTo(ClusterMemory.Verdict.UNSURE);
      assertThat(memory.judge("a", 7, 100, clock.nanos())).isEqualTo(ClusterMemory.Verdict.SAME);
    }
  }
}
