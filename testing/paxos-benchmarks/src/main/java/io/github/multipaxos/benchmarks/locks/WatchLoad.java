package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.HdrHistogram.Histogram;

/** Measures the time from the start of a write until another client's listener has the value. */
final class WatchLoad {

  private static final String KEY = "watched";
  private static final long TIMEOUT_SECONDS = 30;
  private static final int DIGITS = 3;

  private final LockClient writer;
  private final LockClient watcher;
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
  private long writes;

  private record Arrival(String value, long nanos) {}

  private WatchLoad(LockClient writer, LockClient watcher) {
    this.writer = writer;
    this.watcher = watcher;
  }

  static WatchLoad start(LockClient writer, LockClient watcher) throws Exception {
    WatchLoad load = new WatchLoad(writer, watcher);
    writer.put(KEY, "first");
    watcher.watch(KEY, value -> load.arrivals.add(new Arrival(value, System.nanoTime())));
    load.write();
    return load;
  }

  /** Writes one value at a time: the next when the last is both acknowledged and seen. */
  Sample measure(Duration duration) throws Exception {
    Histogram nanos = new Histogram(DIGITS);
    long startNanos = System.nanoTime();
    do {
      nanos.recordValue(write());
    } while (System.nanoTime() - startNanos < duration.toNanos());
    return new Sample(
        nanos.getTotalCount() * 1e9 / (System.nanoTime() - startNanos),
        nanos.getValueAtPercentile(50) / 1e6,
        nanos.getValueAtPercentile(99) / 1e6);
  }

  void closeWatcher() {
    watcher.close();
  }

  private long write() throws Exception {
    String value = Long.toString(++writes);
    long startNanos = System.nanoTime();
    writer.put(KEY, value);
    while (true) {
      Arrival arrival = arrivals.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (arrival == null) {
        throw new TimeoutException("the watcher saw no write within " + TIMEOUT_SECONDS + " s");
      }
      if (arrival.value().equals(value)) {
        return arrival.nanos() - startNanos;
      }
    }
  }
}
