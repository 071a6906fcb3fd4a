package io.github.multipaxos.node.guard;

import java.time.Duration;

/**
 * Notices that full tables go on growing (rule BD5). A trial cannot foresee what other commands
 * will make a command do, so this is the backstop. Only the thread that applies may change it.
 */
final class GrowthWatch {

  /** Commands that were under way when the tables became full get this long to be applied. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  /** Full tables may grow by a tenth, or by this many bytes if that is more. */
  private static final long MIN_SLACK = 1 << 20;

  /** Negative while all members have room. */
  private long leastFullBytes = -1;

  private long fullSinceNanos;
  private boolean hasTried;
  private volatile boolean isOverrun;

  /** Notes the size of the tables while any member is full. */
  void onFull(long bytes, long nanos) {
    if (leastFullBytes < 0) {
      fullSinceNanos = nanos;
    }
    if (!hasTried || bytes < leastFullBytes || nanos - fullSinceNanos < GRACE.toNanos()) {
      leastFullBytes = bytes;
    }
    isOverrun = bytes - leastFullBytes > Math.max(leastFullBytes / 10, MIN_SLACK);
  }

  void onRoom() {
    if (leastFullBytes >= 0) {
      leastFullBytes = -1;
      hasTried = false;
      isOverrun = false;
    }
  }

  /** Growth counts from the first trial, because the member may only be catching up until then. */
  void onTrial() {
    hasTried = leastFullBytes >= 0;
  }

  boolean isOverrun() {
    return isOverrun;
  }
}
