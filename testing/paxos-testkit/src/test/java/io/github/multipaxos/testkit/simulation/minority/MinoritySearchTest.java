package io.github.multipaxos.testkit.simulation.minority;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sample of the profile {@code minority}, and a larger one with {@code -Pfull}. */
@Timeout(1800)
@Tag("search")
class MinoritySearchTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 200 : 6);

  @Test
  void findsNoViolation() {
    Coverage coverage = new Coverage();
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      MinoritySearch.Outcome outcome = MinoritySearch.run(seed);
      assertThat(outcome.violation()).as("seed %d", seed).isEmpty();
      coverage.add(outcome.report().coverage());
    }

    System.out.println(SEEDS + " runs with a minority: " + coverage);
    if (FIRST == 1 && SEEDS >= 6) { // a repeated seed need not meet everything
      assertThat(coverage.counts())
          .containsKeys("urgent command passed the pacing", "second with the warning LAGGING_PEER");
    }
  }

  @Test
  void givesTheSameRunForASeed() {
    MinoritySearch.Outcome first = MinoritySearch.run(1);
    MinoritySearch.Outcome second = MinoritySearch.run(1);

    assertThat(second.story()).isEqualTo(first.story());
    assertThat(second.report().events()).isEqualTo(first.report().events());
    assertThat(second.report().traceHash()).isEqualTo(first.report().traceHash());
  }
}
