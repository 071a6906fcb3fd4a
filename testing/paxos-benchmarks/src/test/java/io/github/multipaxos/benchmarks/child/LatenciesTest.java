package io.github.multipaxos.benchmarks.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatenciesTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 255, 256, 511, 512, 1_048_575, 1_048_576, 3_600_000_000_000L})
  void returnsALatencyOnce(long nanos) {
    Latencies latencies = new Latencies();

    latencies.record(5, 5 + nanos, 3);

    Histogram taken = latencies.take();
    assertThat(taken.getTotalCount()).isEqualTo(3);
    assertThat(taken.getValueAtPercentile(50)).isCloseTo(nanos, withinPercentage(0.3));
    assertThat(latencies.take().getTotalCount()).isZero();
  }
}
