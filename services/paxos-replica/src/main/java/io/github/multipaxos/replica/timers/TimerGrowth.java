package io.github.multipaxos.replica.timers;

import java.util.concurrent.TimeUnit;

/**
 * Slows the timers that go on adding to full tables (rule BD12). No timer can be refused, so one
 * that renews itself would otherwise exhaust every heap. The thread that applies calls all methods
 * except {@link #isSlowing}.
 */
final class TimerGrowth {

  /** Full tables may grow by one part in so many, and at least by 1 MiB, before timers wait. */
  private static final int PARTS = 64;

  private static final long MIN_PART_BYTES = 1 << 20;

  /** The second part takes this long, and each further one twice as long as the one before. */
  private static final long PART_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** The least size of the tables since they became full; negative while they have room. */
  private long fullBytes = -1;

  private volatile boolean isSlowing;

  /** Takes the size of the tables after the timers of a request. */
  void onSize(boolean isFull, long bytes) {
    if (isFull) {
      fullBytes = fullBytes < 0 ? bytes : Math.min(fullBytes, bytes);
    } else {
      fullBytes = -1;
    }
    if (isSlowing && partsUsed(bytes) == 0) {
      isSlowing = false;
    }
  }

  /** Returns how long to pause after timers that have added so much to the tables. */
  long pauseNanos(long grownBytes, long bytes) {
    long parts = partsUsed(bytes);
    if (grownBytes <= 0 || parts == 0) {
      return 0;
    }
    isSlowing = true;
    double pause = (double) grownBytes / partBytes() * PART_NANOS * Math.pow(2, parts - 1.0);
    return (long) Math.min(pause, (double) MAX_PAUSE_NANOS);
  }

  /** Returns whether timers have overfilled the tables, and nobody has made room since. */
  boolean isSlowing() {
    return isSlowing;
  }

  private long partsUsed(long bytes) {
    return fullBytes < 0 ? 0 : (bytes - fullBytes) / partBytes();
  }

  private long partBytes() {
    return Math.max(MIN_PART_BYTES, fullBytes / PARTS);
  }
}
