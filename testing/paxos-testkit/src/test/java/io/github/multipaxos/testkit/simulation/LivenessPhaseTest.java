package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.suite.Suite;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LivenessPhaseTest {

  /** The search goes on beyond this seed only if a change of the simulator has moved the hit. */
  private static final long KNOWN_HIT = 78180;

  private static final Faults FAULTS =
      Faults.none()
          .with(Fault.SNAPSHOT_ROT, 1)
          .with(Fault.PARTITION, 0.5)
          .with(Fault.CRASH, 0.3)
          .with(Fault.LOSS, 0.3)
          .with(Fault.SLOW_APPLY, 0.2);

  private static Report run(long seed) {
    SeedLine line =
        Suite.busy(seed).withNodes(3).withDuration(Duration.ofSeconds(30)).withTier(Tier.FULL);
    return Suite.of(line).faults(FAULTS).run();
  }

  /** Rule A8. A run throws if it expects a leader of nodes that all lack a chosen slot. */
  @Test
  void enlargesACoreWhoseOnlyCopyOfASlotWasCorrupted() {
    assertThat(
            LongStream.range(KNOWN_HIT, KNOWN_HIT + 500)
                .mapToObj(seed -> run(seed).coverage().counts())
                .anyMatch(marks -> marks.containsKey("core enlarged for a lost snapshot")))
        .isTrue();
  }
}
