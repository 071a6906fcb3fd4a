package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.wrapper.DiskTables;
import org.junit.jupiter.api.Test;

class TableUpkeepTest {

  private long millis;

  @Test
  void aLongSweepGivesWayToTheCommandsAndGoesOnLater() {
    DiskTables.Sweep sweep = () -> ++millis < 150;

    assertThat(TableUpkeep.sweepsToEnd(sweep, () -> millis * 1_000_000)).isFalse();
    assertThat(millis).isEqualTo(100);
    assertThat(TableUpkeep.sweepsToEnd(sweep, () -> millis * 1_000_000)).isTrue();
    assertThat(millis).isEqualTo(150);
  }
}
