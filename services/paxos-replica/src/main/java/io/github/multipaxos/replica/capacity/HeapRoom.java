package io.github.multipaxos.replica.capacity;

import java.util.function.LongSupplier;

/**
 * The limit that the heap sets for one state machine's tables (rule BD5). All groups of a process
 * share its heap, so they become full together. Used by the thread that applies.
 */
final class HeapRoom {

  /** Tables that have room are looked at again when their size has changed by so much. */
  private static final long STEP_BYTES = 64 << 10;

  /** Small tables take smaller steps, or a thousand groups could fill a heap unnoticed. */
  private static final long MIN_STEP_BYTES = 1 << 10;

  /** A setting that lets the tables take more of the heap does not protect it. */
  private static final double SAFE_PART = 0.7;

  private static final long MIB = 1 << 20;

  private final HeapGauge gauge;
  private final LongSupplier bytesOfProcess;
  private volatile long seenBytes;

  /**
   * Creates the limit of one state machine.
   *
   * @param bytesOfProcess gives the sum of {@link #bytes} for all that share the heap
   */
  HeapRoom(HeapGauge gauge, LongSupplier bytesOfProcess) {
    this.gauge = gauge;
    this.bytesOfProcess = bytesOfProcess;
  }

  /** Returns the recent size of the tables. Called by any thread. */
  long bytes() {
    return seenBytes;
  }

  /**
   * Returns the limit that tables of this size have reached, or 0 if they have room.
   *
   * @param ownLimit limits the estimate, unless it is 0. Tables that it keeps from filling the heap
   *     only count for the other groups
   */
  long reachedLimit(long estimate, long padding, long ownLimit) {
    long bytes = estimate + padding;
    long step = Math.min(STEP_BYTES, MIN_STEP_BYTES + bytes / 16);
    if (!gauge.isFull() && Math.abs(bytes - seenBytes) < step) {
      return 0;
    }
    seenBytes = bytes;
    if (ownLimit == 0) {
      return 0;
    }
    long all = Math.max(bytes, bytesOfProcess.getAsLong());
    double atOwnLimit = all - bytes + ownLimit * (1 + padding / (estimate + 1.0));
    if (atOwnLimit <= SAFE_PART * gauge.maxBytes()) {
      return 0;
    }
    long limitOfAll = gauge.reachedLimit(all);
    if (limitOfAll == 0) {
      return 0;
    }
    long limit = Math.max(1, Math.round((double) bytes / all * limitOfAll));
    return limit < MIB ? limit : limit / MIB * MIB; // Each new limit costs a note in the log.
  }
}
