package io.github.multipaxos.benchmarks.child;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.HdrHistogram.Histogram;

/**
 * Records the latencies of operations and the longest time without a completion.
 *
 * <p>Recording runs on a thread of the measured system, for some systems once per command, and is
 * compiled into their code. So it is one atomic addition. HdrHistogram's recorder needs six, and
 * grows by an exception, after which the compiled code is discarded.
 */
final class Latencies {

  private static final int DIGITS = 3;

  /** Each power of two has 256 buckets, so the middle of one is within 0.2 % of its values. */
  private static final int BITS = 8;

  private final AtomicLongArray counts = new AtomicLongArray((Long.SIZE - BITS) << BITS);

  // Plain access avoids memory fences. Concurrent updates may make the values slightly inexact.
  private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong longestGapNanos = new AtomicLong();

  void record(long startNanos, long nowNanos, int operations) {
    long nanos = Math.max(0, nowNanos - startNanos);
    int shift = Long.SIZE - 1 - BITS - Long.numberOfLeadingZeros(nanos | 1 << BITS);
    counts.getAndAdd((shift << BITS) + (int) (nanos >>> shift), operations);
    long gapNanos = nowNanos - lastNanos.getPlain();
    lastNanos.lazySet(nowNanos);
    if (gapNanos > longestGapNanos.getPlain()) {
      longestGapNanos.lazySet(gapNanos);
    }
  }

  /** Returns the longest time without a completion, including the time since the last one. */
  long longestGapNanos() {
    return Math.max(longestGapNanos.get(), System.nanoTime() - lastNanos.get());
  }

  /** Returns the latencies recorded since the last call and resets the recorder. */
  Histogram take() {
    longestGapNanos.set(0);
    lastNanos.set(System.nanoTime());
    Histogram taken = new Histogram(DIGITS);
    for (int bucket = 0; bucket < counts.length(); bucket++) {
      if (counts.get(bucket) != 0) {
        int shift = Math.max(0, (bucket >> BITS) - 1);
        long lowest = (long) (bucket - (shift << BITS)) << shift;
        taken.recordValueWithCount(lowest + (1L << shift) / 2, counts.getAndSet(bucket, 0));
      }
    }
    return taken;
  }
}
