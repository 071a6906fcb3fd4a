package io.github.multipaxos.replica.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StepSizeTest {

  private static final long MILLISECOND = 1_000_000;

  private final StepSize size = new StepSize();

  @Test
  void beginsWithOneRowAndRestsForTheTrialToo() {
    assertThat(size.maxRows()).isEqualTo(1);

    assertThat(size.onStep(4 * MILLISECOND, 3 * MILLISECOND, 0)).isEqualTo(9 * MILLISECOND);
    assertThat(size.maxRows()).isEqualTo(500);
    assertThat(size.budgetNanos()).isEqualTo(5 * MILLISECOND);
  }

  @Test
  void takesLongerStepsWithTheSameRestWhileCommandsAddPendingRows() {
    assertThat(size.onStep(16 * MILLISECOND, 16 * MILLISECOND, 2)).isEqualTo(10 * MILLISECOND);
    assertThat(size.maxRows()).isEqualTo(2000);
    assertThat(size.budgetNanos()).isEqualTo(20 * MILLISECOND);

    size.onStep(MILLISECOND, MILLISECOND, 100);
    assertThat(size.budgetNanos()).isEqualTo(160 * MILLISECOND);
  }
}
