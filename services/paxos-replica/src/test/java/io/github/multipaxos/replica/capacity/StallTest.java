package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StallTest {

  private long seconds;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStepsThatAFollowerAppliesAreProgressUnlessItIsBehind(boolean isBehind) {
    Stall stall = new Stall(() -> Duration.ofSeconds(seconds).toNanos());
    for (; seconds < 60; seconds++) {
      assertThat(stall.hasLasted(true, /* leads= */ false, isBehind, seconds)).isFalse();
    }

    assertThat(stall.hasLasted(true, /* leads= */ true, isBehind, seconds)).isEqualTo(isBehind);
  }
}
