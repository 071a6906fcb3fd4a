package io.github.multipaxos.retry;

/**
 * Tells an overload from a burst, for the queues of nodes and of clients (rule C9). An operation
 * may wait as long as it can still finish in time. Once one cannot, newcomers may wait only
 * briefly, as in CoDel, until nothing has been shed for a second. A cluster that answers nothing is
 * not overloaded, so nothing is shed then. Thread-safe.
 */
public final class Shedding {

  /** How long operations may wait for the state machine, and under overload also for a place. */
  public static final long SHORT_WAIT_NANOS = 250_000_000;

  /** An overload is over when nothing has been shed for this long. */
  public static final long CALM_NANOS = 1_000_000_000;

  private final DelayEstimator<?> delay;
  private long shedNanos;
  private long shedTimeoutNanos = -1; // the longest that was too short; negative if none was

  /** Creates an instance that has shed nothing. */
  public Shedding(DelayEstimator<?> delay) {
    this.delay = delay;
  }

  /** Returns how long a newcomer may wait under overload. */
  public static long shortWaitNanos(long timeoutNanos) {
    return Math.min(SHORT_WAIT_NANOS, timeoutNanos / 4);
  }

  /**
   * Reports that an operation with this timeout cannot finish in time, and returns whether the
   * reason is an overload.
   */
  public synchronized boolean onLate(long timeoutNanos, long nowNanos) {
    if (!isServing(timeoutNanos, nowNanos)) {
      return false;
    }
    shedTimeoutNanos = Math.max(timeoutNanos, isShedding(nowNanos) ? shedTimeoutNanos : 0);
    shedNanos = nowNanos;
    return true;
  }

  /** An overload can stall the cluster for longer than a brief timeout, and is not over then. */
  private boolean isServing(long timeoutNanos, long nowNanos) {
    return delay.isServing(isShedding(nowNanos) ? Long.MAX_VALUE : timeoutNanos, nowNanos);
  }

  /** Returns whether an operation was shed in the last second. */
  public synchronized boolean isShedding(long nowNanos) {
    return shedTimeoutNanos >= 0 && nowNanos - shedNanos < CALM_NANOS;
  }

  /**
   * Returns whether to reject a newcomer that would wait behind so many others, and counts it if
   * so.
   *
   * @param isSaturated whether the measured pace is the capacity, so that it predicts the wait
   */
  public boolean shedsNewcomer(int ahead, boolean isSaturated, long timeoutNanos, long nowNanos) {
    double wait = delay.waitNanos(ahead);
    return (isSaturated && wait + delay.expectedNanos() > timeoutNanos)
        ? onLate(timeoutNanos, nowNanos)
        : sheds(timeoutNanos, wait, nowNanos);
  }

  /** Returns whether an overload forbids an operation to wait this long, and counts it if so. */
  public synchronized boolean sheds(long timeoutNanos, double waitNanos, long nowNanos) {
    // Callers with much more time than those that were shed may still have only a burst.
    if (isShedding(nowNanos)
        && isServing(timeoutNanos, nowNanos)
        && timeoutNanos / 2 <= shedTimeoutNanos
        && waitNanos > shortWaitNanos(timeoutNanos)) {
      shedNanos = nowNanos;
      return true;
    }
    return false;
  }
}
