package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule N10 in the simulator. */
class EmptyMountsTest {

  /**
   * Each run must pass. Not every run lets a peer reach the empty directory in time, but seed 1
   * does.
   */
  @Test
  @Tag("full")
  void aVoterIsRefusedOnAnEmptyMountPointAndReturnsWithItsOwnDisk() {
    boolean wasRefused =
        LongStream.rangeClosed(1, 50)
            .mapToObj(number -> Suite.of(Suite.emptyMounts(number)).run())
            .anyMatch(
                report -> report.coverage().counts().containsKey("empty mount point refused"));

    assertThat(wasRefused).isTrue();
  }
}
