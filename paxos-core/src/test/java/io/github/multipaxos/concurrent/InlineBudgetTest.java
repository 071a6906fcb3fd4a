package io.github.multipaxos.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InlineBudgetTest {

  private static final long LIMIT = 1000;

  private long nanos = Long.MAX_VALUE - 1; // System.nanoTime() may run over
  private final InlineBudget budget = new InlineBudget(LIMIT, () -> nanos);

  private void work(long takesNanos) {
    long began = budget.begin();
    nanos += takesNanos;
    budget.end(began);
  }

  @Test
  void hasNoPauseAfterWorkWithinTheLimit() {
    assertThat(budget.isAvailable()).isTrue();

    work(LIMIT);

    assertThat(budget.isAvailable()).isTrue();
  }

  @Test
  void pausesInProportionToWorkAboveTheLimit() {
    work(LIMIT + 1);
    assertThat(budget.isAvailable()).isFalse();
    nanos += InlineBudget.PAUSE_FACTOR * (LIMIT + 1) - 1;
    assertThat(budget.isAvailable()).isFalse();

    nanos++;

    assertThat(budget.isAvailable()).isTrue();
    work(1);
    assertThat(budget.isAvailable()).isTrue();
  }

  @Test
  void pausesFarLongerAfterVerySlowWork() {
    long slow = 3 * InlineBudget.QUADRATIC_THRESHOLD * LIMIT;

    work(slow);

    nanos += 3 * InlineBudget.PAUSE_FACTOR * slow - 1;
    assertThat(budget.isAvailable()).isFalse();
    nanos++;
    assertThat(budget.isAvailable()).isTrue();
  }

  @Test
  void isSpentOnceAPieceOfWorkIsAboveTheLimit() {
    long began = budget.begin();
    nanos += LIMIT;
    assertThat(budget.isExceeded(began)).isFalse();

    nanos++;

    assertThat(budget.isExceeded(began)).isTrue();
  }
}
