package io.github.multipaxos.transport.netty;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes the pauses between attempts to connect: exponential backoff with jitter. The pause
 * doubles with each attempt, up to a limit, and is reduced by a random part. Without the random
 * part, nodes that lost their connections at the same time would all reconnect at the same time.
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

  /** Returns the next pause: between a half and the whole of the current step. */
  long nextMillis() {
    long pause = nextMillis;
    nextMillis = Math.min(maxMillis, 2 * pause);
    return pause - random.nextLong(pause / 2 + 1);
  }

  /** Returns the longest pause. */
  long maxMillis() {
    return maxMillis;
  }

  /** Starts again from the shortest pause. */
  void reset() {
    nextMillis = minMillis;
  }
}
