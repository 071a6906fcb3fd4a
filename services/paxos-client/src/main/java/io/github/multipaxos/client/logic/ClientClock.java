package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The clocks, the timer and the threads of a client; replaced in simulations. */
public interface ClientClock {

  /** The longest wait, so that deadlines in nanoseconds cannot overflow. */
  Duration FOREVER = Duration.ofDays(365);

  /** Returns the time in nanoseconds, from an arbitrary origin. */
  long nanos();

  /** Runs a quick task after a delay, on any thread, unless the result is closed first. */
  Registration after(long nanos, Runnable task);

  /** Returns the wall clock, which unlike {@link #nanos} runs on while the machine sleeps. */
  default long wallNanos() {
    return nanos();
  }

  /** Runs a quick task whenever the wall clock has run ahead, until the result is closed. */
  default Registration onLeap(Runnable task) {
    return () -> {};
  }

  /**
   * Returns what runs the application's code for a warning: at once, whatever else blocks, and with
   * the caller's context class loader.
   */
  default Executor signals() {
    return Runnable::run;
  }

  /** Returns a way to an executor of the application, on which that cannot hold up the caller. */
  default Executor callbacks(Executor executor) {
    return executor;
  }

  /** Returns a duration in nanoseconds, between zero and {@link #FOREVER}. */
  static long bounded(Duration duration) {
    return duration.isNegative()
        ? 0
        : (duration.compareTo(FOREVER) < 0 ? duration : FOREVER).toNanos();
  }
}
