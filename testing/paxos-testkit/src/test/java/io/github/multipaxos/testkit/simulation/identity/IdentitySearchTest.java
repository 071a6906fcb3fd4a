package io.github.multipaxos.testkit.simulation.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sample of the profile {@code identity}, always the same seeds unless {@code sim.first} is set.
 */
@Timeout(600)
@Tag("search")
class IdentitySearchTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger(
          "sim.seeds", Boolean.getBoolean("tests.full") ? 120 : Math.max(1, 8 / ONE_IN));

  @Test
  void findsNothingAlthoughNodesMeetStrangersAndLoseTheirDirectories() {
    Coverage coverage = new Coverage();
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      IdentitySearch.Outcome outcome = IdentitySearch.run(seed);

      assertThat(outcome.violation()).as("seed %s", seed).isEmpty();
      coverage.add(outcome.report().coverage());
    }

    // A single run lacks most kinds of action.
    if (System.getProperty("sim.seeds") == null && SEEDS >= 8) {
      assertThat(coverage.counts())
          .containsKeys(
              "membership change complete", "refused as WRONG_CLUSTER", "usurper stopped");
    }
  }

  /**
   * A node that catches up with one cluster is added to the other in the same epoch. The seeds only
   * draw settings and delays. About a third of all seeds lead to the case, so that some of these
   * still do after a change has given each another run.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 5, 8, 14})
  @Tag("full")
  void aJoiningNodeFollowsNoLeaderOfTheOtherCluster(long seed) {
    Machines site = new Machines(new RandomSource(seed));
    Cluster busy = new Cluster(site, "a", /* hasId= */ true);
    Cluster idle = new Cluster(site, "b", /* hasId= */ false);
    busy.found(1);
    idle.found(1);
    site.run(4 * Site.SECONDS);
    new Clients(site).writeInTurn(busy, 4000);
    site.run(3 * Site.SECONDS);
    Changes changes = new Changes(site);
    changes.moveAbove(busy, idle);
    site.run(3 * Site.SECONDS);

    changes.addToBoth(idle, busy);
    site.run(5 * Site.SECONDS);

    assertThat(site.failure()).as(String.join("\n", site.story())).isEmpty();
  }

  @Test
  @Tag("full")
  void aSeedDeterminesItsRun() {
    IdentitySearch.Outcome first = IdentitySearch.run(FIRST);
    IdentitySearch.Outcome second = IdentitySearch.run(FIRST);

    assertThat(second.story()).isEqualTo(first.story());
    assertThat(second.report().events()).isEqualTo(first.report().events());
  }
}
