package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import java.time.Duration;

/** The monotonic clock and the timer of a client; replaced in simulations. */
public interface ClientClock {

  /** The longest wait, so that deadlines in nanoseconds cannot overflow. */
  Duration FOREVER = Duration.ofDays(365);

  /** Returns the time in nanoseconds, from an arbitrary origin. */
  long nanos();

  /** Runs a quick task after a delay, on any thread, unless the result is closed first. */
  Registration after(long nanos, Runnable task);

  /** Returns a duration in nanoseconds, between zero and {@link #FOREVER}. */
  static long bounded(Duration duration) {
    return duration.isNegative()
        ? 0
        : (duration.compareTo(FOREVER) < 0 ? duration : FOREVER).toNanos();
  }
}
