package io.github.multipaxos.log.segment;

import io.github.multipaxos.spi.DurableLog.FailureListener;
import java.time.Duration;

/**
 * Computes the delay between attempts to preallocate a segment, and reports when a shortage, such
 * as a full disk, begins and ends. One thread at a time calls {@link #onFailed} and {@link
 * #onPrepared}; any thread may call {@link #isActive}.
 */
final class AllocationBackoff {

  static final Duration INITIAL_DELAY = Duration.ofMillis(100);
  static final Duration MAX_DELAY = Duration.ofSeconds(10);

  private final FailureListener listener;
  private volatile Duration delay = Duration.ZERO;

  AllocationBackoff(FailureListener listener) {
    this.listener = listener;
  }

  /**
   * Returns whether the backoff is in effect, that is, whether the latest attempt to preallocate a
   * segment failed.
   */
  boolean isActive() {
    return !delay.isZero();
  }

  /**
   * Records a failed attempt and returns the delay before the next one. Notifies the listener of
   * the first failure. Further failures are reported only after the delay has reached its maximum.
   * The report is repeated because the node may have become leader since the first report, and a
   * leader that cannot extend its log must transfer leadership (rule E6).
   */
  Duration onFailed(String reason) {
    if (!isActive()) {
      delay = INITIAL_DELAY;
      listener.shortage(reason);
    } else if (delay.equals(MAX_DELAY)) {
      listener.shortage(reason);
    } else {
      Duration doubled = delay.multipliedBy(2);
      delay = doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
    }
    return delay;
  }

  /** Ends the backoff. Called when a spare segment file is available. */
  void onPrepared() {
    if (isActive()) {
      delay = Duration.ZERO;
      listener.shortageEnded();
    }
  }
}
