package io.github.multipaxos.concurrent;

import java.util.function.LongSupplier;

/**
 * Limits the time that a thread spends on the work of another thread. Doing such work inline saves
 * a context switch.
 *
 * <p>After a piece of work that took longer than the limit, inline work is paused for a while, and
 * the other thread does the work. Inline work therefore delays the first thread for a small
 * fraction of the time only. Far above the limit, the pause grows with the square of the work's
 * duration, so work that is occasionally very slow delays the first thread about once in several
 * hours. Used by one thread at a time.
 */
public final class InlineBudget {

  /** The minimum length of a pause, as a multiple of the duration of the work before it. */
  static final long PAUSE_FACTOR = 20;

  /** Work that takes longer than this multiple of the limit is followed by a longer pause. */
  static final long QUADRATIC_THRESHOLD = 10;

  private final long limitNanos;
  private final LongSupplier nanos;
  private long pausedUntil;
  private boolean isPaused;

  /**
   * Creates a budget that initially allows inline work.
   *
   * @param limitNanos work that takes longer than this is followed by a pause
   * @param nanos the current time, as {@link System#nanoTime} returns it
   */
  public InlineBudget(long limitNanos, LongSupplier nanos) {
    this.limitNanos = limitNanos;
    this.nanos = nanos;
  }

  /** Returns whether the thread may do the work now. */
  public boolean isAvailable() {
    if (isPaused && nanos.getAsLong() - pausedUntil >= 0) {
      isPaused = false;
    }
    return !isPaused;
  }

  /** Begins a piece of work. Returns its start time for the other methods. */
  public long begin() {
    return nanos.getAsLong();
  }

  /** Returns whether the work that began at the given time has used up the limit. */
  public boolean isExceeded(long startNanos) {
    return nanos.getAsLong() - startNanos > limitNanos;
  }

  /** Ends the work that began at the given time. */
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
