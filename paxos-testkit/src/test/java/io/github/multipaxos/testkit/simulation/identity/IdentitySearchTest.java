package io.github.multipaxos.testkit.simulation.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A sample of the profile {@code identity}, always the same seeds unless {@code sim.first} is set.
 */
@Timeout(600)
@Tag("search")
class IdentitySearchTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 120 : 8);

  @Test
  void findsNothingAlthoughNodesMeetStrangersAndLoseTheirDirectories() {
    Coverage coverage = new Coverage();
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      IdentitySearch.Outcome outcome = IdentitySearch.run(seed);

      assertThat(outcome.violation()).as("seed %s", seed).isEmpty();
      coverage.add(outcome.report().coverage());
    }

    if (System.getProperty("sim.seeds") == null) { // a single run lacks most kinds of action
      assertThat(coverage.counts())
          .containsKeys(
              "membership change complete", "refused as WRONG_CLUSTER", "usurper stopped");
    }
  }

  /**
   * In this run, a node that catches up with one cluster is added to the other in the same epoch.
   */
  @Test
  void aJoiningNodeFollowsNoLeaderOfTheOtherCluster() {
    assertThat(IdentitySearch.run(326).violation()).isEmpty();
  }

  @Test
  void aSeedDeterminesItsRun() {
    IdentitySearch.Outcome first = IdentitySearch.run(FIRST);
    IdentitySearch.Outcome second = IdentitySearch.run(FIRST);

    assertThat(second.story()).isEqualTo(first.story());
    assertThat(second.report().events()).isEqualTo(first.report().events());
  }
}
