package io.github.multipaxos.benchmarks.tables;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds the longest time between two calls of apply, apart from the collector. Thread-safe. */
final class Gaps {

  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans();
  private long last = clockNanos();
  private long longest;

  /** Returns the time of a clock that stands still during the pauses of the collector. */
  private long clockNanos() {
    long paused;
    long now;
    do {
      paused = pausedMillis();
      now = System.nanoTime();
    } while (paused != pausedMillis());
    return now - TimeUnit.MILLISECONDS.toNanos(paused);
  }

  private long pausedMillis() {
    long sum = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      sum += collector.getCollectionTime();
    }
    return sum;
  }

  synchronized void onApply() {
    long now = clockNanos();
    longest = Math.max(longest, now - last);
    last = now;
  }

  /** Returns the longest gap since the last call, including one that has not ended. */
  synchronized long takeNanos() {
    onApply();
    long taken = longest;
    longest = 0;
    return taken;
  }
}
