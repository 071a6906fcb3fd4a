package io.github.multipaxos.node.peers;

import java.util.Arrays;
import java.util.OptionalLong;

/** The weighted mean of the samples in a window of time that ends now. Not thread-safe. */
final class RecentMean {

  /** Samples leave the window in this many parts. */
  private static final int PARTS = 10;

  private final long partNanos;
  private final double[] sums = new double[PARTS];
  private final double[] weights = new double[PARTS];
  private long part = Long.MIN_VALUE / 2;

  /** Subtracted from each sample, because a double cannot hold the reading of a clock exactly. */
  private long base;

  RecentMean(long windowNanos) {
    this.partNanos = windowNanos / PARTS;
  }

  void add(long now, long value, double weight) {
    if (get(now).isEmpty()) {
      base = value;
    }
    int at = Math.floorMod(part, PARTS);
    sums[at] += (double) (value - base) * weight;
    weights[at] += weight;
  }

  /** Returns the mean; empty if the window has no sample. */
  OptionalLong get(long now) {
    expire(now);
    double sum = 0;
    double weight = 0;
    for (int i = 0; i < PARTS; i++) {
      sum += sums[i];
      weight += weights[i];
    }
    return weight > 0 ? OptionalLong.of(base + Math.round(sum / weight)) : OptionalLong.empty();
  }

  private void expire(long now) {
    long current = Math.floorDiv(now, partNanos);
    if (current - part >= PARTS) {
      Arrays.fill(sums, 0);
      Arrays.fill(weights, 0);
      part = current;
    }
    while (part < current) {
      int at = Math.floorMod(++part, PARTS);
      sums[at] = 0;
      weights[at] = 0;
    }
  }
}
