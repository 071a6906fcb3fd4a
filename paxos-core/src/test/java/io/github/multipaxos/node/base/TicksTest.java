package io.github.multipaxos.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TicksTest implements TimeSource {

  private long now;

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  @ParameterizedTest
  @ValueSource(longs = {-1030, 1, 1099})
  void alignedTicksBeginTogetherAndNeverEarly(long start) {
    now = start;
    Ticks ticks = new Ticks(Duration.ofNanos(100), this);
    ticks.startAligned();

    assertThat((now + ticks.nanosUntilNext()) % 100).isZero();
    while (ticks.now() < 1) {
      now++;
    }
    assertThat(now % 100).isZero();
    assertThat(now - start).isBetween(100L, 199L);
  }
}
