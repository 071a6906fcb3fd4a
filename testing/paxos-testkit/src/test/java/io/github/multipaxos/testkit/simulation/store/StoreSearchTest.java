package io.github.multipaxos.testkit.simulation.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sample of the profile {@code store}, always the same seeds unless {@code sim.first} is set. */
@Timeout(600)
@Tag("search")
class StoreSearchTest {
  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 40 : 6);

  @Test
  void findsNothingWithTheFirstSeed() {
    assertThat(StoreSearch.run(FIRST).violation()).isEmpty();
  }

  @Test
  @Tag("full")
  void findsNothingAlthoughPowerFailsAndDisksAreDamagedOrFull() {
    Coverage coverage = new Coverage();
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      StoreSearch.Outcome outcome = StoreSearch.run(seed);
      assertThat(outcome.violation()).as("seed %s", seed).isEmpty();
      coverage.add(outcome.coverage());
    }
    if (System.getProperty("sim.seeds") == null) { // a single run lacks many kinds of event
      assertThat(coverage.counts()).containsKeys("power cut", "store kept", "snapshot fetched");
    }
  }

  @Test
  void findsNothingAlthoughCommandsThrowAndMembersGetTheSettingLate() {
    Coverage coverage = new Coverage();
    for (long seed = FIRST; seed < FIRST + Math.max(7, SEEDS / 2); seed++) {
      StoreSearch.Outcome outcome = StoreSearch.run(seed, true);
      assertThat(outcome.violation()).as("seed %s", seed).isEmpty();
      coverage.add(outcome.coverage());
    }
    if (System.getProperty("sim.seeds") == null) {
      assertThat(coverage.counts())
          .containsKeys("setting given", "setting withheld", "skip not offered");
    }
  }

  @Test
  void findsNothingAlthoughWrappedMachinesTakeSnapshotsAtTheirStops() {
    Coverage coverage = new Coverage();
    for (long seed = 16; seed <= 24; seed += 4) {
      StoreSearch.Outcome outcome = StoreSearch.run(seed);
      assertThat(outcome.violation()).as("seed %s", seed).isEmpty();
      coverage.add(outcome.coverage());
    }
    assertThat(coverage.counts()).containsKey("snapshot at a stop");
  }

  @Test
  void aSeedDeterminesItsRun() {
    assertThat(StoreSearch.run(FIRST).story()).isEqualTo(StoreSearch.run(FIRST).story());
  }
}
