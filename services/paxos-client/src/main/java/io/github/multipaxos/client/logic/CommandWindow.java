package io.github.multipaxos.client.logic;

import io.github.multipaxos.retry.DelayEstimator;
import java.util.function.IntSupplier;

/**
 * Decides how many commands a session has in flight. It is the window that the cluster has granted,
 * and doubles, up to what the member offers, whenever a full window is answered quickly. So a
 * backlog waits in the client, where it can be shed or cancelled. Not thread-safe.
 */
final class CommandWindow {

  /** A command is quick if it takes at most this much more than twice the base delay. */
  private static final long QUICK_NANOS = 100_000_000;

  /** The next commands may cost more than the last, so a width that is not used is given up. */
  private static final long UNUSED_NANOS = 250_000_000;

  /**
   * How long the window stays below a width that the member has rejected. It is short, because the
   * member also rejects commands while its own window adapts to a longer line.
   */
  private static final long CAUTION_NANOS = 1_000_000_000;

  private final int granted;
  private final IntSupplier offered;
  private final DelayEstimator<?> delay;
  private int width;
  private boolean isFull;
  private long usedNanos;
  private long cautiousUntilNanos;
  private long lastSequence;

  /** The commands up to this one were sent before the window was last narrowed. */
  private long narrowedAfter;

  CommandWindow(int granted, IntSupplier offered, DelayEstimator<?> delay, long nowNanos) {
    this.delay = delay;
    this.granted = granted;
    this.offered = offered;
    this.width = granted;
    this.usedNanos = nowNanos;
    this.cautiousUntilNanos = nowNanos;
  }

  /** Returns whether the next command may be sent now, and counts it if so. */
  boolean admits(long sequence, long acknowledged, long nowNanos) {
    long rank = sequence - acknowledged;
    if (nowNanos - usedNanos > UNUSED_NANOS + 2 * delay.baseNanos()) {
      width = granted;
    }
    if (rank > width / 4) {
      usedNanos = nowNanos;
    }
    if (rank > granted && rank <= width) {
      width = Math.max(granted, Math.min(width, offered.getAsInt()));
    }
    // A full window opens by a quarter at a time, or the slots would become ever smaller.
    int open = isFull ? Math.max(granted, width - width / 4) : width;
    isFull = rank > Math.min(open, delay.maxLoad());
    if (!isFull) {
      lastSequence = sequence;
    }
    return !isFull;
  }

  /** Narrows the window at the first slow reply, without waiting for the probe. */
  void onReply(long sequence, long tookNanos, long timeoutNanos) {
    if (tookNanos > 4 * quickNanos(timeoutNanos)) {
      reset();
    } else if (tookNanos > 2 * quickNanos(timeoutNanos)) {
      narrow(sequence);
    }
  }

  /** Widens the window if all of it was answered quickly, or has the base delay checked. */
  void onFullWindowMeasured(long timeoutNanos, long nowNanos) {
    if (delay.probeAgeNanos(nowNanos) > quickNanos(timeoutNanos)) {
      delay.testBase(nowNanos);
    } else if (nowNanos - cautiousUntilNanos >= 0) {
      int growth = delay.baseNanos() > 2 * QUICK_NANOS ? 4 : 2; // long rounds are few
      width = Math.max(width, Math.min(growth * delay.probeLoad(), offered.getAsInt()));
    }
  }

  private long quickNanos(long timeoutNanos) {
    return 2 * delay.baseNanos() + Math.min(QUICK_NANOS, timeoutNanos / 16);
  }

  /** Reports that a member has rejected a command beyond the granted window as too many. */
  void onOverload(long sequence, long nowNanos) {
    narrow(sequence);
    cautiousUntilNanos = nowNanos + CAUTION_NANOS;
  }

  /** Halves the window, once for all the commands that are in flight together. */
  private void narrow(long sequence) {
    if (sequence > narrowedAfter) {
      narrowedAfter = lastSequence;
      width = Math.max(granted, width / 2);
    }
  }

  /** Gives up the whole width, because half of it would still add to a long backlog. */
  void reset() {
    width = granted;
  }
}
