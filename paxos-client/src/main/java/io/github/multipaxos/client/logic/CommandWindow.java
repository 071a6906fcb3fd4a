package io.github.multipaxos.client.logic;

import java.util.function.IntSupplier;

/**
 * Decides how many commands a session has in flight. It is the window that the cluster has granted,
 * and doubles, up to what the member offers, whenever a full window is answered quickly. So a
 * backlog waits in the client, where it can be shed or cancelled. Not thread-safe.
 */
final class CommandWindow {

  /** How much a full window may take longer than the quickest command, to be doubled. */
  private static final long QUICK_NANOS = 100_000_000;

  /** The next commands may be dearer than the last, so a width that is not used is given up. */
  private static final long UNUSED_NANOS = 250_000_000;

  /** How long the window stays below a width that the member has rejected. */
  private static final long CAUTION_NANOS = 10_000_000_000L;

  private final int granted;
  private final IntSupplier offered;
  private int width;
  private boolean isFull;
  private long usedNanos;
  private long leastNanos = Long.MAX_VALUE / 4;
  private long cautiousUntilNanos;
  private long lastSequence;

  /** The last command of a full window; 0 if none is in flight. */
  private long probe;

  /** The commands up to this one were sent before the window was last narrowed. */
  private long narrowedAfter;

  CommandWindow(int granted, IntSupplier offered, long nowNanos) {
    this.granted = granted;
    this.offered = offered;
    this.width = granted;
    this.usedNanos = nowNanos;
    this.cautiousUntilNanos = nowNanos;
  }

  /** Returns whether the next command may be sent now, and counts it if so. */
  boolean admits(long sequence, long acknowledged, long nowNanos) {
    long rank = sequence - acknowledged;
    if (nowNanos - usedNanos > UNUSED_NANOS + 2 * leastNanos) {
      width = granted;
    }
    if (rank > width / 4) {
      usedNanos = nowNanos;
    }
    if (rank > granted && rank <= width) {
      width = Math.max(granted, Math.min(width, offered.getAsInt()));
    }
    // A full window opens by a quarter at a time, or the slots would become ever smaller.
    isFull = rank > (isFull ? Math.max(granted, width - width / 4) : width);
    if (!isFull) {
      lastSequence = sequence;
    } else if (probe <= acknowledged) {
      probe = lastSequence;
    }
    return !isFull;
  }

  void onReply(long sequence, long tookNanos, long timeoutNanos, long nowNanos) {
    leastNanos = Math.min(leastNanos, tookNanos);
    long quick = 2 * leastNanos + Math.min(QUICK_NANOS, timeoutNanos / 16);
    if (tookNanos > 4 * quick) {
      reset();
    } else if (tookNanos > 2 * quick) {
      narrow(sequence);
    } else if (sequence == probe && tookNanos <= quick && nowNanos - cautiousUntilNanos >= 0) {
      width = Math.max(granted, Math.min(2 * width, offered.getAsInt()));
    }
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

  /** Forgets the least delay, because the next member may be farther away. */
  void onReconnect() {
    leastNanos = Long.MAX_VALUE / 4;
  }
}
