package io.github.multipaxos.concurrent;

import java.util.function.LongSupplier;

/**
 * Limits how long a thread runs tasks inline instead of passing them to a worker thread. Running a
 * task inline saves a context switch, but delays the calling thread.
 *
 * <p>After a task that exceeds the time limit, inline execution is suspended for a multiple of the
 * task's duration, and the worker runs the tasks. Slow tasks therefore take only a small fraction
 * of the calling thread's time. If a task takes more than ten times the limit, the suspension grows
 * with the square of the task's duration, so a task that blocks for seconds can suspend inline
 * execution for hours. Used by one thread at a time.
 */
public final class InlineBudget {

  /** A slow task suspends inline execution for at least the task's duration times this factor. */
  static final long PAUSE_FACTOR = 20;

  /**
   * If a task takes longer than this multiple of the time limit, inline execution is suspended for
   * a time proportional to the square of the task's duration.
   */
  static final long QUADRATIC_THRESHOLD = 10;

  private final long limitNanos;
  private final LongSupplier nanos;
  private long pausedUntil;
  private boolean isPaused;

  /**
   * Creates a budget that initially allows inline work.
   *
   * @param limitNanos a task that takes longer than this suspends inline execution
   * @param nanos the current time, as {@link System#nanoTime} returns it
   */
  public InlineBudget(long limitNanos, LongSupplier nanos) {
    this.limitNanos = limitNanos;
    this.nanos = nanos;
  }

  /** Returns whether the calling thread may run a task inline now. */
  public boolean isAvailable() {
    if (isPaused && nanos.getAsLong() - pausedUntil >= 0) {
      isPaused = false;
    }
    return !isPaused;
  }

  /** Returns the start time of an inline task, to pass to {@link #isExceeded} and {@link #end}. */
  public long begin() {
    return nanos.getAsLong();
  }

  /** Returns whether the task that started at {@code startNanos} has exceeded the time limit. */
  public boolean isExceeded(long startNanos) {
    return nanos.getAsLong() - startNanos > limitNanos;
  }

  /** Records the end of an inline task, and suspends inline execution if the task was too slow. */
  public void end(long startNanos) {
    long now = nanos.getAsLong();
    if (now - startNanos > limitNanos) {
      isPaused = true;
      pausedUntil = now + pauseAfter(now - startNanos);
    }
  }

  private long pauseAfter(long tookNanos) {
    double factor = Math.max(1, tookNanos / (double) (QUADRATIC_THRESHOLD * limitNanos));
    return (long) Math.min(Long.MAX_VALUE / 4, PAUSE_FACTOR * factor * tookNanos);
  }
}
