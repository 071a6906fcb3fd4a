package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.testkit.process.Line;

/**
 * The result of one measurement of a {@link Cell}.
 *
 * @param perSecond the cycles, hand-overs or writes per second
 * @param p50Millis the median time from a write to its watcher; 0 for locks
 * @param p99Millis the 99th percentile of that time; 0 for locks
 */
record Sample(double perSecond, double p50Millis, double p99Millis) {

  static Sample of(Line line) {
    return new Sample(
        Double.parseDouble(line.text("rate")),
        Double.parseDouble(line.text("p50")),
        Double.parseDouble(line.text("p99")));
  }

  Line toLine() {
    return Line.of("sample").with("rate", perSecond).with("p50", p50Millis).with("p99", p99Millis);
  }
}
