package io.github.multipaxos.benchmarks.report;

import java.util.Collection;

/**
 * The median and the range of several measurements.
 *
 * @param median the median, which is the mean of the two middle values if their number is even
 * @param min the smallest value
 * @param max the largest value
 */
public record Spread(double median, double min, double max) {

  /** Returns the spread of the given values. There must be at least one value. */
  public static Spread of(Collection<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    if (sorted.length == 0) {
      throw new IllegalArgumentException("values must not be empty");
    }
    int middle = sorted.length / 2;
    double median =
        sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    return new Spread(median, sorted[0], sorted[sorted.length - 1]);
  }
}
