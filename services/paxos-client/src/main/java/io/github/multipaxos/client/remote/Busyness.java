package io.github.multipaxos.client.remote;

/** Tells whether a client makes many requests of one kind. Not thread-safe. */
final class Busyness {

  /** A client is busy for a while after it has made this many requests within two seconds. */
  private static final int BUSY_REQUESTS = 20;

  private static final long COUNTING_NANOS = 2_000_000_000L;
  private static final long BUSY_NANOS = 30_000_000_000L;

  private int requests;
  private long countedSinceNanos;
  private long busyUntilNanos;

  Busyness(long nowNanos) {
    countedSinceNanos = nowNanos;
    busyUntilNanos = nowNanos;
  }

  /** Counts a request, and returns whether the client has become busy by it. */
  boolean count(long nowNanos) {
    if (nowNanos - countedSinceNanos > COUNTING_NANOS) {
      countedSinceNanos = nowNanos;
      requests = 0;
    }
    if (++requests != BUSY_REQUESTS) {
      return false;
    }
    boolean wasBusy = isBusy(nowNanos);
    busyUntilNanos = nowNanos + BUSY_NANOS;
    return !wasBusy;
  }

  boolean isBusy(long nowNanos) {
    return busyUntilNanos - nowNanos > 0;
  }
}
