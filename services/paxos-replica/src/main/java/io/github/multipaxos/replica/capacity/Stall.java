package io.github.multipaxos.replica.capacity;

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
  private long seenSteps;

  public Stall(LongSupplier nanos) {
    this.nanos = nanos;
  }

  public synchronized void onProgress() {
    isWaiting = false;
  }

  /**
   * Returns whether every call for a minute has found work, without progress in between. The node
   * asks for its warnings every few seconds. Only a leader gets true, but a follower keeps the time
   * too, so that an election does not begin the minute again.
   *
   * @param appliedSteps counts the steps of the work that this replica has applied. They are
   *     progress only for a follower that is up to date, since a replay passes old ones
   */
  public synchronized boolean hasLasted(
      boolean hasWork, boolean leads, boolean isBehind, long appliedSteps) {
    long now = nanos.getAsLong();
    sinceNanos = isWaiting && (leads || isBehind || appliedSteps == seenSteps) ? sinceNanos : now;
    seenSteps = isBehind && !leads ? seenSteps : appliedSteps;
    isWaiting = hasWork;
    return leads && hasWork && now - sinceNanos >= PATIENCE_NANOS;
  }
}
