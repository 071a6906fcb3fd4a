package io.github.multipaxos.client.timing;

import static io.github.multipaxos.client.timing.RequestType.UNKNOWN;

import org.jspecify.annotations.Nullable;

/**
 * Takes the times of one query of the pool. The query is counted when its caller's wait ends, so
 * that one which never returns is counted too. It uses the clock of the system, as its timeout
 * does. Thread-safe: all queries of a replica share the lock of its {@link RequestTimes}.
 */
public final class QueryTimer {

  private final RequestTimes times;
  private final RequestType type;
  private final long takenNanos = System.nanoTime();
  private volatile long slot = UNKNOWN;
  private volatile long beganNanos = UNKNOWN;
  private volatile @Nullable Thread runner;
  private @Nullable RequestOutcome counted;
  private long countedNanos;

  /** Begins the wait of a query of a {@linkplain RequestTimes#pooled pooled} type. */
  public QueryTimer(RequestTimes times, RequestType type) {
    this.times = times;
    this.type = type;
  }

  /** Notes the slot whose state the query reads. */
  public void onVersion(long slot) {
    this.slot = slot;
  }

  public void beginRun() {
    beganNanos = System.nanoTime();
    runner = Thread.currentThread();
  }

  /** Counts the query and logs it if it is slow. Further calls do nothing. */
  public void count(RequestOutcome outcome, String code) {
    synchronized (times) {
      if (counted == null) {
        counted = outcome;
        long began = beganNanos;
        long ended = System.nanoTime();
        long waiting = (began == UNKNOWN ? ended : began) - takenNanos;
        long running = began == UNKNOWN ? UNKNOWN : ended - began;
        countedNanos = Math.max(0, running);
        long now = times.nanos();
        type.add(outcome, code, waiting, running, now);
        boolean isCutShort =
            outcome == RequestOutcome.TIMEOUT || outcome == RequestOutcome.ABANDONED;
        times.logIfSlow(type, outcome, slot, waiting, running, isCutShort, now);
        Thread thread = runner;
        // A query that has only just got its thread is not the cause of its timeout.
        boolean isCause = outcome == RequestOutcome.TIMEOUT && running > waiting;
        if (thread != null && (isCause || running >= 1_000_000_000)) {
          times.logRunning(type, running, thread, now);
        }
      }
    }
  }

  /**
   * Adds the time for which the query has kept its thread after it was counted. If only that makes
   * it slow, it is logged again.
   */
  public void endRun() {
    runner = null;
    synchronized (times) {
      if (counted != null) {
        long whole = System.nanoTime() - beganNanos;
        long now = times.nanos();
        type.addRest(whole - countedNanos, whole, now);
        if (times.isLong(whole) && !times.isLong(countedNanos)) {
          times.logIfSlow(type, counted, slot, beganNanos - takenNanos, whole, false, now);
        }
      }
    }
  }
}
