package io.github.multipaxos.client.timing;

import java.util.concurrent.TimeUnit;

/** Admits one log line in ten seconds, and counts the others. Used by one thread at a time. */
final class LineLimit {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private boolean hasAdmitted;
  private long admittedNanos;
  private long omitted;

  /** Returns how many lines were left out before this one, or -1 if it must be left out too. */
  long admit(long nowNanos) {
    if (hasAdmitted && nowNanos - admittedNanos < PAUSE_NANOS) {
      omitted++;
      return -1;
    }
    long before = omitted;
    hasAdmitted = true;
    admittedNanos = nowNanos;
    omitted = 0;
    return before;
  }
}
