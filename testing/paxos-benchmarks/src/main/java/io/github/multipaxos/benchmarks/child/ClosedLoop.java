package io.github.multipaxos.benchmarks.child;

import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.Workload;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/**
 * A closed-loop load generator: keeps a fixed number of operations in flight at one replica. When
 * operations complete, it starts the same number of new ones on the thread that reports the
 * completion.
 */
final class ClosedLoop {

  private static final long RETRY_MILLIS = 1;
  private static final long PAUSE_MILLIS = 2;
  private static final int ALL_PERCENT = 100;

  private final Driver driver;
  private final Latencies proposals = new Latencies();
  private final Latencies reads = new Latencies();
  private final ScheduledExecutorService retries;
  private final int window;
  private final int readPercent;
  private final AtomicLong begun = new AtomicLong();
  private final AtomicInteger outstanding = new AtomicInteger();
  private final AtomicLong failed = new AtomicLong();
  private volatile String lastFailure = "";
  private volatile boolean draining;

  ClosedLoop(
      ReplicaAdapter replica,
      int payloadBytes,
      int window,
      int readPercent,
      ScheduledExecutorService retries) {
    this.window = window;
    this.readPercent = readPercent;
    this.retries = retries;
    this.driver =
        replica.driver(
            new Workload(
                payloadBytes, new CompletionRecorder(proposals), new CompletionRecorder(reads)));
  }

  /** Starts the first operations. */
  void start() {
    outstanding.set(window);
    begin(System.nanoTime(), window);
  }

  private void begin(long nowNanos, int operations) {
    int toRead = readPercent == 0 ? 0 : readsAmong(operations);
    if (toRead < operations) {
      driver.propose(nowNanos, operations - toRead);
    }
    if (toRead > 0) {
      driver.read(nowNanos, toRead);
    }
  }

  /** Returns the number of reads among the next operations, spread evenly over all threads. */
  private int readsAmong(int operations) {
    long before = begun.getAndAdd(operations);
    return (int)
        ((before + operations) * readPercent / ALL_PERCENT - before * readPercent / ALL_PERCENT);
  }

  private void next(long nowNanos, int operations) {
    if (draining) {
      outstanding.addAndGet(-operations);
    } else {
      begin(nowNanos, operations);
    }
  }

  /** Discards all measurements and starts measuring. */
  void mark() {
    proposals.take();
    reads.take();
    failed.set(0);
  }

  Histogram takeProposals() {
    return proposals.take();
  }

  Histogram takeReads() {
    return reads.take();
  }

  /** Returns the longest time without a completed proposal since the last {@link #mark}. */
  long longestGapNanos() {
    return proposals.longestGapNanos();
  }

  long failed() {
    return failed.get();
  }

  /** Returns the message of the last failure, or an empty string. */
  String lastFailure() {
    return lastFailure;
  }

  /**
   * Starts no more operations and waits for those in flight. Returns the number of operations that
   * have not completed when the timeout expires.
   */
  int drain(Duration timeout) throws InterruptedException {
    draining = true;
    long deadline = System.nanoTime() + timeout.toNanos();
    while (outstanding.get() > 0 && System.nanoTime() < deadline) {
      Thread.sleep(PAUSE_MILLIS);
    }
    return outstanding.get();
  }

  /** Records the completions of proposals or reads and starts new operations in their place. */
  private final class CompletionRecorder implements Completions {
    private final Latencies latencies;

    CompletionRecorder(Latencies latencies) {
      this.latencies = latencies;
    }

    @Override
    public void completed(long startNanos, int operations) {
      long nowNanos =
          System.nanoTime(); // called once, because it is a large part of the cost of the load
      // generator
      latencies.record(startNanos, nowNanos, operations);
      next(nowNanos, operations);
    }

    @Override
    public void failed(int operations, Throwable cause) {
      failed.addAndGet(operations);
      lastFailure = cause.toString();
      retries.schedule(
          () -> next(System.nanoTime(), operations), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
