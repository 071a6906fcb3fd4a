package io.github.multipaxos.node.base;

import java.time.InstantSource;

/** The clocks of a node. Called by any thread. */
public interface TimeSource {

  /** The clocks of this machine. */
  TimeSource SYSTEM = withWallClock(InstantSource.system());

  /** Returns a time source that combines the system's monotonic clock with the given wall clock. */
  static TimeSource withWallClock(InstantSource wallClock) {
    return new TimeSource() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public long wallMillis() {
        return wallClock.millis();
      }
    };
  }

  /** Returns the time in nanoseconds, from an arbitrary origin. Never goes back. */
  long nanos();

  /**
   * Returns the wall clock in milliseconds since the Unix epoch. An operator may set it to any
   * value at any time.
   */
  long wallMillis();
}
