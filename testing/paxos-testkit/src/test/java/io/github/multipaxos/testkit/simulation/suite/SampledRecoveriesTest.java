package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.Tier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Invariant I27 in runs in which the members change. */
@Tag("search")
class SampledRecoveriesTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int SEEDS = Boolean.getBoolean("tests.full") ? 40 : Math.max(1, 3 / ONE_IN);

  @Test
  void recoverGivesAPrefixAroundStopSigns() {
    Coverage coverage = new Coverage();
    for (long number = 1; number <= SEEDS || (number <= 40 && !hasLoss(coverage)); number++) {
      coverage.add(
          Suite.of(Suite.stopSigns(number).withTier(Tier.FULL).withDuration(Duration.ofSeconds(15)))
              .run()
              .coverage());
    }

    assertThat(coverage.counts()).containsKey("recovery gives a prefix");
    if (SEEDS >= 3) { // a single run need not have every case
      assertThat(coverage.counts())
          .containsKeys(
              "recovery keeps everything",
              "recovery keeps a chosen vote without proof",
              "recovery after a stop sign");
    }
  }

  /** Few runs have this case, and any change of the protocol changes which ones. */
  private static boolean hasLoss(Coverage coverage) {
    return coverage.counts().containsKey("recovery gives a prefix");
  }
}
