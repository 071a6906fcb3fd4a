package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Report;
import org.junit.jupiter.api.Test;

/** Rule N10 in the simulator. */
class EmptyMountsTest {

  /** Without the rule, a member admits the empty directory in this run. */
  @Test
  void aVoterIsRefusedOnAnEmptyMountPointAndReturnsWithItsOwnDisk() {
    Report report = Suite.of(Suite.emptyMounts(32)).run();

    assertThat(report.coverage().counts()).containsKey("empty mount point refused");
  }
}
