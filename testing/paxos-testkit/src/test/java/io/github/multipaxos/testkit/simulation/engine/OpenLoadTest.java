package io.github.multipaxos.testkit.simulation.engine;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OpenLoadTest {

  private final Driver driver = new Driver();

  private CompletableFuture<Integer> after(Duration time, int result) {
    CompletableFuture<Integer> future = new CompletableFuture<>();
    driver.after(time, () -> future.complete(result));
    return future;
  }

  @Test
  void keepsItsRateWhileCallsAreOpenAndRanksTheirLatencies() {
    AtomicInteger calls = new AtomicInteger();
    OpenLoad load =
        OpenLoad.start(
            driver,
            100,
            ofSeconds(2),
            timeout -> after(timeout.minusMillis(calls.addAndGet(1)), 0));

    driver.advance(ofMillis(995));
    assertThat(load.open()).isEqualTo(100);
    Tally tally = load.finish();

    assertThat(tally.sent()).isEqualTo(100);
    assertThat(tally.successes()).isEqualTo(100);
    assertThat(tally.percentile(0)).isEqualTo(ofMillis(1900));
    assertThat(tally.percentile(50)).isEqualTo(ofMillis(1949));
    assertThat(tally.percentile(100)).isEqualTo(ofMillis(1999));
    assertThat(tally.longestGap()).isEqualTo(ofMillis(1999));
  }

  @Test
  void countsEachSpanApartWithTheGapAtItsEnd() {
    AtomicInteger calls = new AtomicInteger();
    OpenLoad load =
        OpenLoad.start(
            driver,
            10,
            ofSeconds(1),
            timeout -> after(ofMillis(1), calls.addAndGet(1)).thenApply(it -> 1 / (3 / it)));

    driver.advance(ofMillis(950));
    Tally first = load.take();
    driver.advance(ofMillis(200));
    Tally second = load.finish();

    assertThat(first.successes()).isEqualTo(3);
    assertThat(first.failures()).isEqualTo(Map.of("ArithmeticException", 7));
    assertThat(first.longestGap()).isEqualTo(ofMillis(749));
    assertThat(second.failures()).isEqualTo(Map.of("ArithmeticException", 2));
    assertThat(second.longestGap()).isEqualTo(ofMillis(200));
  }
}
