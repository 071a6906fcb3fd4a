package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CachedWallClockTest {

  @Test
  void expiresTheMaximumOfATimerAtTheNextUpdate() {
    MockClock source = new MockClock();
    List<Runnable> eachSecond = new ArrayList<>();
    CachedWallClock clock = new CachedWallClock(source, eachSecond::add);
    Timer timer = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock).timer("latency");
    timer.record(Duration.ofSeconds(3));
    source.add(Duration.ofHours(1));
    assertThat(timer.max(TimeUnit.SECONDS)).isEqualTo(3);

    eachSecond.forEach(Runnable::run);

    assertThat(timer.max(TimeUnit.SECONDS)).isZero();
  }
}
