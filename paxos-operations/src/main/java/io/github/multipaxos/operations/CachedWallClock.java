package io.github.multipaxos.operations;

import io.micrometer.core.instrument.Clock;

/**
 * A clock whose wall time advances only when {@link #update} is called. A Micrometer timer reads
 * the wall time twice for every recorded value, only to expire statistics that are minutes old.
 * With the system clock, these readings are most of the cost of recording. Thread-safe.
 */
final class CachedWallClock implements Clock {

  private final Clock source;
  private volatile long wallMillis;

  CachedWallClock(Clock source) {
    this.source = source;
    this.wallMillis = source.wallTime();
  }

  void update() {
    wallMillis = source.wallTime();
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
