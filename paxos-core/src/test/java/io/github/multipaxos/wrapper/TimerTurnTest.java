package io.github.multipaxos.wrapper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerTurnTest {

  @ParameterizedTest
  @CsvSource({
    "100, 101, 20",
    "100, 102, 14",
    "100, 104, 2",
    "100, 105, 0",
    "100, 9223372036854775807, 0",
    "100, 50, 20",
    "0, 500, 20"
  })
  void losesTwoRepeatsOfEachJobForEachSlotSinceItsTrial(long triedSlot, long slot, int left) {
    var ofThreeJobs = new TimerTurn(3, 20, false, TimerTurn.UNBOUNDED, triedSlot);

    assertThat(ofThreeJobs.repeatsIn(slot)).isEqualTo(left);
  }
}
