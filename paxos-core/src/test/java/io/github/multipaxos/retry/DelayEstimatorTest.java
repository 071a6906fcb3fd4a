package io.github.multipaxos.retry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DelayEstimatorTest {

  private static final long MILLIS = 1_000_000;

  private long now;
  private final DelayEstimator<String> delay = new DelayEstimator<>(now);

  /** Measures a probe, and returns the base delay in milliseconds. */
  private long probe(int load, long millis) {
    delay.beginProbe("probe", load, now);
    now += millis * MILLIS;
    delay.onAnswered(load, millis * MILLIS, now);
    delay.endProbe(load, now);
    return delay.baseNanos() / MILLIS;
  }

  private boolean testsAfter(int load, long millis) {
    probe(load, millis);
    delay.testBase(now);
    return delay.isTesting();
  }

  @Test
  void takesADelayThatGrowsWithTheLoadForQueueingHoweverLongItLasts() {
    probe(1, 2);

    for (int load : new int[] {10, 20, 80, 80, 26, 80}) {
      for (int i = 0; i < 100; i++) {
        assertThat(probe(load, 2L * load)).isEqualTo(2);
      }
    }
  }

  @Test
  void adoptsADelayThatIsTheSameUnderTwiceTheLoad() {
    probe(20, 2);

    assertThat(probe(20, 150)).isEqualTo(2);
    assertThat(probe(30, 155)).isEqualTo(2);
    assertThat(probe(40, 160)).isEqualTo(150);
  }

  @Test
  void takesNoStallForALine() {
    probe(100, 3);

    assertThat(probe(1, 400)).isEqualTo(3);
    assertThat(probe(100, 20)).isEqualTo(3);
  }

  @Test
  void adoptsAShortDelayOnlyIfItLasts() {
    probe(100, 3);
    probe(500, 42);
    assertThat(probe(1600, 33)).isEqualTo(3);
    assertThat(probe(800, 16)).isEqualTo(3);

    probe(500, 40);
    for (int i = 0; i < 5; i++) {
      assertThat(probe(1000, 40)).isEqualTo(3);
    }
    assertThat(probe(1000, 40)).isEqualTo(40);
  }

  @Test
  void takesADelayThatHasGrownGraduallyForTheQueueOfOthersUntilAMinuteHasPassed() {
    for (int millis = 10; millis <= 500; millis += 2) {
      probe(30, millis);
    }

    assertThat(probe(10, 500)).isEqualTo(10);
    long began = now;
    while (!testsAfter(30, 500) && now - began < 100_000 * MILLIS) {
      assertThat(delay.baseNanos()).isEqualTo(10 * MILLIS);
    }
    assertThat((now - began) / MILLIS).isBetween(60_000L, 62_000L);
    assertThat(probe(10, 500)).isEqualTo(500);
  }

  @Test
  void adoptsTheDelayOfALoneOperationAndAnyShorterOne() {
    probe(1, 2);

    assertThat(probe(1, 300)).isEqualTo(300);
    assertThat(probe(50, 40)).isEqualTo(40);
  }

  @Test
  void findsALongerLineUnderAFullWindowByATest() {
    probe(30, 2);

    assertThat(testsAfter(30, 150)).isTrue();
    assertThat(probe(delay.maxLoad(), 151)).isEqualTo(150);
    assertThat(delay.isTesting()).isFalse();
  }

  @Test
  void testsASteadyOverloadOnceAMinuteAndAtOnceWhenItsPaceFalls() {
    probe(1, 2);
    int tests = 0;
    for (int i = 0; i < 500; i++) {
      if (testsAfter(90, 180)) {
        tests++;
        probe(30, 60);
      }
    }

    assertThat(tests).isEqualTo(2);
    assertThat(delay.expectedNanos()).isGreaterThan(180 * MILLIS);
    assertThat(testsAfter(90, 300)).isTrue();
  }

  @Test
  void expectsNoPauseToRecurUnlessATimeoutFollowsIt() {
    probe(8, 2);
    probe(8, 600);
    assertThat(delay.neededNanos(1000 * MILLIS)).isEqualTo(2 * MILLIS);

    delay.onTimedOut(400 * MILLIS, now);
    delay.onTimedOut(1000 * MILLIS, now);

    assertThat(delay.neededNanos(1000 * MILLIS)).isEqualTo(600 * MILLIS);
  }
}
