package io.github.multipaxos.client.logic;

/**
 * Limits the retries that an overloaded member rejects again: to a fifth of the calls that succeed,
 * and ten a second besides, as Finagle does. Not thread-safe.
 */
final class RetryBudget {

  private static final int SUCCESSES_EACH = 5;
  private static final int MAX_SAVED = 100 * SUCCESSES_EACH;
  private static final long SECOND = 1_000_000_000;
  private static final long FREE_EVERY_NANOS = SECOND / 10;

  private int saved;
  private long spentUntilNanos;

  RetryBudget(long nowNanos) {
    spentUntilNanos = nowNanos - SECOND;
  }

  /** A retry that succeeds is paid back, so that those that wait follow when an overload ends. */
  void onSuccess(boolean wasRetried) {
    saved = Math.min(MAX_SAVED, saved + 1 + (wasRetried ? SUCCESSES_EACH : 0));
  }

  boolean take(long nowNanos) {
    long unspent = Math.min(SECOND, nowNanos - spentUntilNanos);
    if (unspent >= FREE_EVERY_NANOS) {
      spentUntilNanos = nowNanos - unspent + FREE_EVERY_NANOS;
    } else if (saved >= SUCCESSES_EACH) {
      saved -= SUCCESSES_EACH;
    } else {
      return false;
    }
    return true;
  }
}
