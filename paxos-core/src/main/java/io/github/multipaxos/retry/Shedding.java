package io.github.multipaxos.retry;

/**
 * Tells an overload from a burst, for the queues of nodes and of clients (rule C9). An operation
 * may wait as long as it can still finish in time. Once one cannot, newcomers may wait only
 * briefly, as in CoDel, until nothing has been shed for a second. Not thread-safe.
 */
public final class Shedding {

  /** How long operations may wait for the state machine, and under overload also for a place. */
  public static final long SHORT_WAIT_NANOS = 250_000_000;

  /** An overload is over when nothing has been shed for this long. */
  public static final long CALM_NANOS = 1_000_000_000;

  private long shedNanos;
  private long shedTimeoutNanos = -1; // the longest that was too short; negative if none was

  /** Returns how long a newcomer may wait under overload. */
  static long shortWaitNanos(long timeoutNanos) {
    return Math.min(SHORT_WAIT_NANOS, timeoutNanos / 4);
  }

  /** Reports that an operation with this timeout could not finish in time. */
  public void onShed(long timeoutNanos, long nowNanos) {
    shedTimeoutNanos = Math.max(timeoutNanos, isShedding(nowNanos) ? shedTimeoutNanos : 0);
    shedNanos = nowNanos;
  }

  /** Returns whether an operation was shed in the last second. */
  public boolean isShedding(long nowNanos) {
    return shedTimeoutNanos >= 0 && nowNanos - shedNanos < CALM_NANOS;
  }

  /** Returns whether to reject a newcomer that would wait this long, and counts it if so. */
  public boolean sheds(long timeoutNanos, double waitNanos, long nowNanos) {
    // Callers with much more time than those that were shed may still have only a burst.
    if (isShedding(nowNanos)
        && timeoutNanos / 2 <= shedTimeoutNanos
        && waitNanos > shortWaitNanos(timeoutNanos)) {
      shedNanos = nowNanos;
      return true;
    }
    return false;
  }
}
