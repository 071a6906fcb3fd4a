package io.github.multipaxos.transport.netty.mesh;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes the delay between connection attempts: exponential backoff with jitter. The delay
 * doubles with each attempt, up to a limit, and is reduced by a random amount. Without jitter,
 * nodes that lost their connections at the same time would all reconnect at the same time.
 */
final class Backoff {

  private final long minMillis;
  private final long maxMillis;
  private final RandomGenerator random;
  private long nextMillis;

  Backoff(Duration min, Duration max, RandomGenerator random) {
    this.minMillis = min.toMillis();
    this.maxMillis = max.toMillis();
    this.random = random;
    this.nextMillis = minMillis;
  }

  /** Returns the next delay, chosen at random between 50% and 100% of the current backoff. */
  long nextMillis() {
    long pause = nextMillis;
    nextMillis = Math.min(maxMillis, 2 * pause);
    return pause - random.nextLong(pause / 2 + 1);
  }

  /** Returns the maximum delay. */
  long maxMillis() {
    return maxMillis;
  }

  /** Resets the backoff to the minimum delay. */
  void reset() {
    nextMillis = minMillis;
  }
}
