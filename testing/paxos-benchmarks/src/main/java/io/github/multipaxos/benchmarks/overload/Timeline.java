package io.github.multipaxos.benchmarks.overload;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Counts what happens in each tenth of a second. Ranges exclude their end. Thread-safe. */
final class Timeline {

  static final int SLOTS_PER_SECOND = 10;
  static final long SLOT_NANOS = 1_000_000_000 / SLOTS_PER_SECOND;

  private static final long LATENCY_MARGIN_NANOS = 20_000_000;

  /** What is counted. All but {@link #ANSWERED} belong to the slot in which the attempt began. */
  enum Count {
    /** First attempts. */
    OFFERED,
    /** First attempts and retries. */
    BEGUN,
    SUCCEEDED,
    /** Rejected as overloaded. */
    SHED,
    /** Rejected for another reason. */
    REFUSED,
    /** The sum over the successful attempts. */
    LATENCY_NANOS,
    /** Successes, in the slot in which they ended. */
    ANSWERED
  }

  private static final int COUNTS = Count.values().length;

  private final AtomicLongArray counts;

  Timeline(int slots) {
    counts = new AtomicLongArray(slots * COUNTS);
  }

  /** Adds to a count, unless the time is after the last slot. */
  void add(Count count, long atNanos, long amount) {
    long index = index(count, atNanos / SLOT_NANOS);
    if (index < counts.length()) {
      counts.addAndGet((int) index, amount);
    }
  }

  @SuppressWarnings("EnumOrdinal") // the index never leaves this object
  private static long index(Count count, long slot) {
    return slot * COUNTS + count.ordinal();
  }

  long sum(Count count, int from, int to) {
    return IntStream.range(from, to).mapToLong(slot -> counts.get((int) index(count, slot))).sum();
  }

  double perSecond(Count count, int from, int to) {
    return (double) sum(count, from, to) * SLOTS_PER_SECOND / (to - from);
  }

  /** Returns the share of the attempts not rejected that have failed or have no outcome yet. */
  double unknownShare(int from, int to) {
    long admitted =
        sum(Count.BEGUN, from, to) - sum(Count.SHED, from, to) - sum(Count.REFUSED, from, to);
    return (double) (admitted - sum(Count.SUCCEEDED, from, to)) / Math.max(1, admitted);
  }

  double meanLatencyNanos(int from, int to) {
    return (double) sum(Count.LATENCY_NANOS, from, to)
        / Math.max(1, sum(Count.SUCCEEDED, from, to));
  }

  /**
   * Returns the first slot that begins a normal second within a range. In such a second all
   * attempts succeed, and in none of its slots is their mean latency over twice the usual plus 20
   * ms.
   */
  OptionalInt firstNormal(int from, int to, double usualNanos) {
    return IntStream.rangeClosed(from, to - SLOTS_PER_SECOND)
        .filter(first -> sum(Count.BEGUN, first, first + 1) > 0)
        .filter(
            first ->
                IntStream.range(first, first + SLOTS_PER_SECOND)
                    .allMatch(slot -> isNormal(slot, usualNanos)))
        .findFirst();
  }

  private boolean isNormal(int slot, double usualNanos) {
    return sum(Count.SUCCEEDED, slot, slot + 1) == sum(Count.BEGUN, slot, slot + 1)
        && meanLatencyNanos(slot, slot + 1) <= 2 * usualNanos + LATENCY_MARGIN_NANOS;
  }
}
