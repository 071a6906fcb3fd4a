package io.github.multipaxos.task;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells when the work of a leader has made no progress for a minute. Those who ask for the warning
 * keep the time, so it also covers a task that is stuck or has not begun. Thread-safe.
 */
public final class Stall {

  private static final long PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier nanos;
  private boolean isWaiting;
  private long sinceNanos;

  public Stall(LongSupplier nanos) {
    this.nanos = nanos;
  }

  public synchronized void onProgress() {
    isWaiting = false;
  }

  /**
   * Returns whether every call for a minute has found work, without progress in between. The node
   * asks for its warnings every few seconds.
   */
  public synchronized boolean hasLasted(boolean hasWork) {
    long now = nanos.getAsLong();
    sinceNanos = isWaiting ? sinceNanos : now;
    isWaiting = hasWork;
    return hasWork && now - sinceNanos >= PATIENCE_NANOS;
  }
}
