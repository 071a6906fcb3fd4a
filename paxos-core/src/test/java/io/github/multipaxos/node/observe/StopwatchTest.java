package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.state.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StopwatchTest implements TimeSource, NodeTimings {

  private static final long NOW = 1000;

  private final List<Long> durations = new ArrayList<>();
  private final Stopwatch stopwatch =
      new Stopwatch(this, new FlightRecording(new Pages().settings("1=localhost:7001")));
  private int clockReadings;

  @BeforeEach
  void register() {
    stopwatch.add(this);
  }

  @Test
  void reportsEverySuccessOnceWithoutReadingTheClockForEach() {
    stopwatch.applyBegins();
    for (long duration = 1; duration <= 100; duration++) {
      stopwatch.proposalEnds(NOW - duration, null);
    }
    assertThat(durations).hasSizeGreaterThan(100 - Stopwatch.MAX_UNREPORTED);
    stopwatch.applyEnds(0, 1);
    stopwatch.applyBegins();
    stopwatch.applyEnds(1, 2);

    assertThat(durations).isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
    assertThat(clockReadings).isLessThan(10);
  }

  @Test
  void reportsAFailureAtOnceBecauseNoSlotMayFollow() {
    stopwatch.proposalEnds(NOW - 7, new IllegalStateException());

    assertThat(durations).containsExactly(7L);
  }

  @Override
  public long nanos() {
    clockReadings++;
    return NOW;
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  @Override
  public void proposed(long nanos, @Nullable Throwable failure) {
    durations.add(nanos);
  }

  @Override
  public void read(long nanos, @Nullable Throwable failure) {}

  @Override
  public void waitedForLog(long nanos) {}

  @Override
  public void synced(long nanos, long bytes) {}

  @Override
  public void waitedForApply(long nanos) {}

  @Override
  public void applied(long nanos) {}
}
