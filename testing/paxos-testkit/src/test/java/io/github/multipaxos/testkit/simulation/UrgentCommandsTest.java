package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.suite.Suite;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UrgentCommandsTest {

  private static Map<String, Long> countsOf(long seed) {
    return Suite.of(Suite.storm(seed).withNodes(3)).run().coverage().counts();
  }

  @Test
  void areProposedInFreshSeedsButNotInRecordedOnes() {
    assertThat(countsOf(Clients.FIRST_URGENT_SEED)).containsKey("urgent command");
    assertThat(countsOf(Clients.FIRST_URGENT_SEED - 1)).doesNotContainKey("urgent command");
  }
}
