package io.github.multipaxos.benchmarks.open;

import io.github.multipaxos.testkit.process.Line;

/**
 * The time and memory used to open a log once.
 *
 * @param openNanos the time until the node accepted connections and could vote
 * @param openHeapBytes the heap in use at that time, which may include work of the state machine
 * @param appliedNanos the time until the state machine had applied all commands of the log
 * @param appliedHeapBytes the heap in use at that time
 */
record OpenSample(long openNanos, long openHeapBytes, long appliedNanos, long appliedHeapBytes) {

  static OpenSample parse(Line line) {
    return new OpenSample(
        line.number("open"),
        line.number("open-heap"),
        line.number("applied"),
        line.number("applied-heap"));
  }

  Line line() {
    return Line.of("opened")
        .with("open", openNanos)
        .with("open-heap", openHeapBytes)
        .with("applied", appliedNanos)
        .with("applied-heap", appliedHeapBytes);
  }
}
