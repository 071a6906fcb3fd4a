package io.github.multipaxos.protocol.step;

/**
 * Holds the time of the latest {@link Event.Tick}. The protocol core never reads a clock itself.
 */
public final class Clock {

  private long tick;
  private long monotonicMillis;
  private long wallMillis;

  public long tick() {
    return tick;
  }

  /** Returns the milliseconds since this node started, by its monotonic clock. */
  public long monotonicMillis() {
    return monotonicMillis;
  }

  public long wallMillis() {
    return wallMillis;
  }

  /** Sets the new time and returns the number of ticks that have passed. */
  public long advance(Event.Tick now) {
    long passed = now.tick() - tick;
    if (passed < 0) {
      throw new IllegalArgumentException(
          "time went backwards: tick " + now.tick() + " after tick " + tick);
    }
    tick = now.tick();
    monotonicMillis = now.monotonicMillis();
    wallMillis = now.wallMillis();
    return passed;
  }
}
