package io.github.multipaxos.replica.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepSizeTest {

  private static final long MILLISECOND = 1_000_000;

  private final StepSize size = new StepSize();

  /** Takes some steps whose rows each cost so much, and returns the last rest. */
  private long step(int times, long nanosOfRow, long rounds) {
    long rest = 0;
    for (int i = 0; i < times; i++) {
      rest = size.onStep(size.rows(), size.rows() * nanosOfRow, rounds);
    }
    return rest;
  }

  @Test
  void doublesUntilAStepTakesTenMillisecondsAndRestsAsLong() {
    step(3, MILLISECOND / 10, 0);
    assertThat(size.rows()).isEqualTo(8);

    assertThat(step(10, MILLISECOND / 10, 0)).isEqualTo(10 * MILLISECOND);
    assertThat(size.rows()).isEqualTo(100);
  }

  @Test
  void boundsTheStepsOfCheapRowsAndShrinksThemAtTheSecondSlowOne() {
    step(20, 100, 0);
    assertThat(size.rows()).isEqualTo(1000);

    step(1, MILLISECOND, 0);
    assertThat(size.rows()).isEqualTo(750);
    step(1, MILLISECOND, 0);
    assertThat(size.rows()).isEqualTo(10);
  }

  @Test
  void takesLongerStepsWithTheSameRestWhileCommandsAddPendingRows() {
    assertThat(step(20, MILLISECOND, 2)).isEqualTo(10 * MILLISECOND);
    assertThat(size.rows()).isEqualTo(40);

    step(20, MILLISECOND, 100);
    assertThat(size.rows()).isEqualTo(320);
  }
}
