package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplyLagTest {

  private static final int TOLERANCE = 50;

  private final ApplyLag lag = new ApplyLag();

  @Test
  void lagsFromTheStartUntilItHasCaughtUpOnce() {
    lag.observe(0, false, 10, 10, TOLERANCE);
    lag.observe(5, true, 400, 10, TOLERANCE);
    assertThat(lag.ticks()).isEqualTo(5);

    lag.observe(10, true, 410, 400, TOLERANCE);
    assertThat(lag.ticks()).isZero();
  }

  /** Returns the tick at which a node that stays so many ticks behind is first up to date. */
  private int firstUpToDateTick(int behind) {
    int tick = 0;
    for (; !lag.wasUpToDate(); tick += 5) {
      lag.observe(tick, true, 1000 + tick, 1000 + tick - behind, TOLERANCE);
    }
    return tick - 5;
  }

  @Test
  void isUpToDateAfterAStartOnceItIsWithinHalfOfTheTolerance() {
    assertThat(firstUpToDateTick(TOLERANCE / 2)).isEqualTo(TOLERANCE / 2);
  }

  @Test
  void waitsForTenTolerancesIfItComesNoCloserAfterAStart() {
    assertThat(firstUpToDateTick(40)).isEqualTo(40 + 10 * TOLERANCE);
  }

  @Test
  void ignoresManySlotsThatAreAppliedSoon() {
    lag.observe(0, true, 0, 0, TOLERANCE);
    for (int tick = 5; tick < 1000; tick += 5) {
      lag.observe(tick, true, tick * 100L, Math.max(0, tick - 40) * 100L, TOLERANCE);
      assertThat(lag.ticks()).isZero();
    }
  }

  @Test
  void reportsOneSlotThatTakesLong() {
    lag.observe(0, true, 7, 7, TOLERANCE);
    lag.observe(TOLERANCE, true, 8, 7, TOLERANCE);
    assertThat(lag.ticks()).isZero();

    lag.observe(TOLERANCE + 5, true, 8, 7, TOLERANCE);
    assertThat(lag.ticks()).isEqualTo(TOLERANCE + 5);
  }

  @Test
  void lagsAtOnceAfterItWasCutOff() {
    lag.observe(0, true, 7, 7, TOLERANCE);
    lag.observe(500, false, 7, 7, TOLERANCE);

    lag.observe(505, true, 90, 7, TOLERANCE);

    assertThat(lag.ticks()).isEqualTo(505);
  }
}
