package io.github.multipaxos.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartProgressTest {

  private long nanos;
  private final StartProgress start = new StartProgress(() -> nanos);

  private boolean hangsAfter(long minutes) {
    nanos += Duration.ofMinutes(minutes).toNanos();
    return start.isHung();
  }

  @Test
  void aRestoreThatReadsNothingHangsAfterTwentyMinutes() {
    start.onRestore(7, 1000);
    start.onRead(250);

    assertThat(start.describe()).endsWith("slot 7: 25 % of 1,000 bytes read");
    assertThat(hangsAfter(20)).isFalse();
    assertThat(hangsAfter(1)).isTrue();
    assertThat(start.describe()).contains("no progress for 21 min, so it hangs");
  }

  @Test
  void aRestoreThatReadsMayTakeDaysAndThenPauseForOne() {
    start.onRestore(7, 1000);
    for (int i = 0; i < 300; i++) {
      assertThat(hangsAfter(15)).isFalse();
      start.onRead(1);
    }

    assertThat(hangsAfter(24 * 60)).isFalse();
    assertThat(hangsAfter(1)).isTrue();
  }

  @Test
  void theFilesOfAFetchedSnapshotGetADayFromTheBeginningOfTheirRestore() {
    start.end();
    nanos += Duration.ofDays(9).toNanos();
    assertThat(start.hungReplacement()).isEmpty();

    start.beginReplacing();
    assertThat(hangsAfter(24 * 60)).isFalse();
    assertThat(hangsAfter(1)).isTrue();
    assertThat(start.hungReplacement()).get().asString().contains("the files of a snapshot");

    start.endReplacing();
    assertThat(start.hungReplacement()).isEmpty();
  }

  @Test
  void aStateMachineWithAStoreGetsADayToFillItsCaches() {
    start.expectStore();
    start.onRestore(7, 0);

    assertThat(hangsAfter(24 * 60)).isFalse();
    assertThat(hangsAfter(1)).isTrue();
  }

  @Test
  void theEndOfTheStartDoesNotHideAFetchedSnapshot() {
    start.beginReplacing();
    start.onRestore(7, 1000);
    start.end();

    assertThat(hangsAfter(21)).isTrue();
  }

  @Test
  void aStepWithoutAMeasureGetsADay() {
    assertThat(hangsAfter(24 * 60)).isFalse();
    start.onOpened();
    assertThat(hangsAfter(24 * 60)).isFalse();
    assertThat(hangsAfter(1)).isTrue();
  }
}
