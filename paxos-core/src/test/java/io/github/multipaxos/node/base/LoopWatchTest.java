package io.github.multipaxos.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rule E11. */
class LoopWatchTest {

  private final LoopWatch loop = new LoopWatch();

  @Test
  void seesNoPauseInALongRoundOfShortSteps() {
    long before = loop.onStep(0, 100);

    for (long now = 99; now < 1000; now += 99) {
      assertThat(loop.onStep(now, 100)).isEqualTo(before);
    }
  }

  @Test
  void seesAPauseAlthoughAMorePatientGroupStepsFirst() {
    long before = loop.onStep(0, 100);

    long patient = loop.onStep(100, 1000);

    assertThat(loop.onStep(101, 100)).isEqualTo(patient).isNotEqualTo(before);
  }
}
