package io.github.multipaxos.benchmarks.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.overload.Timeline.Count;
import org.junit.jupiter.api.Test;

class TimelineTest {

  private static final long MILLI = 1_000_000;

  private final Timeline timeline = new Timeline(40);

  private void add(int slot, int begun, int succeeded, long latencyMillis) {
    long at = slot * Timeline.SLOT_NANOS;
    timeline.add(Count.BEGUN, at, begun);
    timeline.add(Count.SUCCEEDED, at, succeeded);
    timeline.add(Count.LATENCY_NANOS, at, succeeded * latencyMillis * MILLI);
  }

  @Test
  void countsWhatIsNeitherRejectedNorSuccessfulAsUnknown() {
    add(0, 100, 15, 1);
    timeline.add(Count.SHED, 0, 70);
    timeline.add(Count.REFUSED, 0, 10);
    add(5, 1000, 0, 1);
    add(40, 1000, 0, 1);

    assertThat(timeline.unknownShare(0, 5)).isEqualTo(0.25);
    assertThat(timeline.perSecond(Count.SUCCEEDED, 0, 5)).isEqualTo(30);
  }

  @Test
  void isNormalFromTheFirstWholeSecondWithoutAFailureOrADelay() {
    for (int slot = 0; slot < 25; slot++) {
      add(slot, 10, slot == 3 ? 9 : 10, slot == 12 ? 31 : 30);
    }

    assertThat(timeline.firstNormal(0, 23, 5 * MILLI)).hasValue(13);
    assertThat(timeline.firstNormal(0, 22, 5 * MILLI)).isEmpty();
    assertThat(timeline.firstNormal(0, 22, 6 * MILLI)).hasValue(4);
    assertThat(timeline.firstNormal(25, 40, 5 * MILLI)).as("nothing was offered").isEmpty();
  }
}
