package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StallTest {

  private long seconds;

  private Stall.Steps stepAt(long second) {
    return new Stall.Steps(1000 * second, 1000 * seconds);
  }

  @ParameterizedTest
  @CsvSource({"30, true", "50, false"})
  void aFollowerThatHasCaughtUpCountsFromTheLastStepOfItsReplay(long second, boolean hasLasted) {
    Stall stall = new Stall(() -> Duration.ofSeconds(seconds).toNanos());
    for (; seconds < 100; seconds++) {
      boolean isBehind = seconds < 95;
      assertThat(stall.hasLasted(true, false, isBehind, stepAt(Math.min(seconds, second))))
          .isFalse();
    }

    assertThat(stall.hasLasted(true, /* leads= */ true, false, stepAt(second)))
        .isEqualTo(hasLasted);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStepsThatAFollowerAppliesAreProgressUnlessItIsBehind(boolean isBehind) {
    Stall stall = new Stall(() -> Duration.ofSeconds(seconds).toNanos());
    for (; seconds < 60; seconds++) {
      assertThat(stall.hasLasted(true, /* leads= */ false, isBehind, stepAt(seconds))).isFalse();
    }

    assertThat(stall.hasLasted(true, /* leads= */ true, isBehind, stepAt(seconds)))
        .isEqualTo(isBehind);
  }
}
