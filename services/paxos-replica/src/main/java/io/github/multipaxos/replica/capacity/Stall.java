package io.github.multipaxos.replica.capacity;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells when the work of a leader has made no progress for a minute. Those who ask for the warning
 * keep the time, so it also covers a task that is stuck or has not begun. Thread-safe.
 */
public final class Stall {

  /**
   * Times of the replicated clock.
   *
   * @param lastMillis that of the last step of the work that this replica has applied; 0 for none
   * @param nowMillis that of the last request that it has applied. In a quiet cluster that is long
   *     ago, so a follower that leads just after its replay can warn up to a minute late
   */
  public record Steps(long lastMillis, long nowMillis) {
    public static final Steps NONE = new Steps(0, 0);
  }

  private static final long PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier nanos;
  private boolean isWaiting;
  private long sinceNanos;
  private long seenMillis;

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
   * @param steps they are progress only for a follower that is up to date. It may have passed the
   *     last one in a replay, so the minute begins at the time of that step
   */
  public synchronized boolean hasLasted(
      boolean hasWork, boolean leads, boolean isBehind, Steps steps) {
    long now = nanos.getAsLong();
    if (!isWaiting) {
      sinceNanos = now;
    } else if (!leads && !isBehind && steps.lastMillis != seenMillis) {
      long ageNanos =
          TimeUnit.MILLISECONDS.toNanos(Math.max(0, steps.nowMillis - steps.lastMillis));
      sinceNanos = now - Math.min(ageNanos, now - sinceNanos);
    }
    seenMillis = isBehind && !leads ? seenMillis : steps.lastMillis;
    isWaiting = hasWork;
    return leads && hasWork && now - sinceNanos >= PATIENCE_NANOS;
  }
}
