package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.testkit.simulation.engine.Timeline;

/** The clocks of one machine. Both may be wrong, but the monotonic clock never goes back. */
final class SimulatedClock implements TimeSource {

  /** The time that a wall clock shows at the beginning of a run. */
  static final long BEGIN_MILLIS = 1_700_000_000_000L;

  private final Timeline timeline;
  private final double rate;
  private final long offsetNanos;
  private long wallOffsetMillis;

  /**
   * Creates the clocks of a machine.
   *
   * @param rate how fast they run; 1 is correct
   * @param offsetNanos the monotonic time at the beginning of a run
   */
  SimulatedClock(Timeline timeline, double rate, long offsetNanos) {
    this.timeline = timeline;
    this.rate = rate;
    this.offsetNanos = offsetNanos;
  }

  @Override
  public long nanos() {
    return offsetNanos + (long) (timeline.nanos() * rate);
  }

  @Override
  public long wallMillis() {
    return Math.max(
        0, BEGIN_MILLIS + wallOffsetMillis + (long) (timeline.nanos() * rate) / 1_000_000);
  }

  /** Moves the wall clock by {@code millis}. */
  void jump(long millis) {
    wallOffsetMillis += millis;
  }

  /** Returns how much true time passes while this clock advances by {@code nanos}, rounded up. */
  long trueNanos(long nanos) {
    return (long) Math.ceil(nanos / rate);
  }
}
