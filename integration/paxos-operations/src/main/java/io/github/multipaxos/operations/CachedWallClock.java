package io.github.multipaxos.operations;

import io.micrometer.core.instrument.Clock;
import java.util.function.Consumer;

/**
 * A clock whose wall time advances only once per second. A Micrometer timer reads the wall time
 * twice for every recorded value, only to expire statistics that are minutes old. With the system
 * clock, these readings are most of the cost of recording. Thread-safe.
 */
final class CachedWallClock implements Clock {

  private final Clock source;
  private volatile long wallMillis;

  /** Wraps a clock, and passes {@code eachSecond} a task that it must run once per second. */
  CachedWallClock(Clock source, Consumer<Runnable> eachSecond) {
    this.source = source;
    this.wallMillis = source.wallTime();
    eachSecond.accept(() -> wallMillis = source.wallTime());
  }

  @Override
  public long wallTime() {
    return wallMillis;
  }

  @Override
  public long monotonicTime() {
    return source.monotonicTime();
  }
}
