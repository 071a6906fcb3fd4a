package io.github.multipaxos.benchmarks.child;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs the replicas of this process and the load on one of them. Executes one command at a time.
 */
public final class ReplicaHost implements Answers {

  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);
  private static final double P50 = 50;
  private static final double P99 = 99;
  private static final double P999 = 99.9;

  private final SortedMap<Integer, ReplicaAdapter> replicas;
  private final ScheduledExecutorService retries =
      Executors.newSingleThreadScheduledExecutor(ReplicaHost::daemon);
  private @Nullable ClosedLoop loop;
  private long markedNanos;

  /** Creates a host for replicas by their ids, none of which is 0 if it can lead. */
  public ReplicaHost(SortedMap<Integer, ReplicaAdapter> replicas) {
    this.replicas = new TreeMap<>(replicas);
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "benchmark-retries");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public Line answer(Line request) {
    try {
      return switch (request.verb()) {
        case "leader" -> Line.of("leader").with("id", leader());
        case "drive" -> drive(request);
        case "mark" -> mark();
        case "collect" -> collect();
        case "drain" -> drain();
        case "usage" -> usage();
        default -> throw new IllegalArgumentException("unknown command '" + request.verb() + "'");
      };
    } catch (InterruptedException | RuntimeException e) {
      String message = e.getMessage();
      return Line.of("error").with("message", message == null ? e.toString() : message);
    }
  }

  private int leader() {
    for (Map.Entry<Integer, ReplicaAdapter> each : replicas.entrySet()) {
      if (each.getValue().leads()) {
        return each.getKey();
      }
    }
    return 0;
  }

  private Line drive(Line request) {
    ReplicaAdapter replica = replicas.get(request.count("id"));
    if (replica == null) {
      throw new IllegalArgumentException(
          "replica " + request.text("id") + " is not in this process");
    }
    ClosedLoop next =
        new ClosedLoop(
            replica,
            request.count("payload"),
            request.count("window"),
            request.count("reads"),
            retries);
    loop = next;
    next.start();
    return Line.of("driving");
  }

  private ClosedLoop loop() {
    ClosedLoop current = loop;
    if (current == null) {
      throw new IllegalStateException("no load is running; send drive first");
    }
    return current;
  }

  private Line mark() {
    loop().mark();
    markedNanos = System.nanoTime();
    return Line.of("marked");
  }

  private Line collect() {
    ClosedLoop measured = loop();
    long nanos = System.nanoTime() - markedNanos;
    long gapNanos = measured.longestGapNanos();
    Histogram proposals = measured.takeProposals();
    Histogram reads = measured.takeReads();
    Histogram all = new Histogram(proposals);
    all.add(proposals);
    all.add(reads);
    return Line.of("figures")
        .with("nanos", nanos)
        .with("operations", all.getTotalCount())
        .with("reads", reads.getTotalCount())
        .with("p50", all.getValueAtPercentile(P50))
        .with("p99", all.getValueAtPercentile(P99))
        .with("p999", all.getValueAtPercentile(P999))
        .with("max", all.getMaxValue())
        .with("gap", gapNanos)
        .with("failed", measured.failed())
        .with("failure", measured.lastFailure());
  }

  private Line drain() throws InterruptedException {
    return Line.of("draining").with("left", loop().drain(DRAIN_TIMEOUT));
  }

  private static Line usage() {
    ResourceUsage usage = ResourceUsage.now();
    return Line.of("usage")
        .with("cpu", usage.cpuNanos())
        .with("compiler", usage.compilerNanos())
        .with("allocated", usage.allocatedBytes())
        .with("peak", usage.peakBytes())
        .with("written", usage.writtenBytes())
        .with("calls", usage.calls());
  }

  @Override
  public void close() {
    retries.shutdownNow();
    replicas.values().forEach(ReplicaAdapter::close);
  }
}
