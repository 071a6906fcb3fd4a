package io.github.multipaxos.client.member;

/** A token bucket that holds the tokens of one second. Not thread-safe. */
final class Rate {

  private static final long SECOND = 1_000_000_000;

  private final long intervalNanos;
  private long fullAtNanos;

  Rate(int perSecond, long nowNanos) {
    this.intervalNanos = SECOND / perSecond;
    this.fullAtNanos = nowNanos;
  }

  boolean hasToken(long nowNanos) {
    return fullAtNanos - nowNanos + intervalNanos <= SECOND;
  }

  boolean isFull(long nowNanos) {
    return fullAtNanos - nowNanos <= 0;
  }

  boolean take(long nowNanos) {
    if (!hasToken(nowNanos)) {
      return false;
    }
    fullAtNanos = (isFull(nowNanos) ? nowNanos : fullAtNanos) + intervalNanos;
    return true;
  }
}
