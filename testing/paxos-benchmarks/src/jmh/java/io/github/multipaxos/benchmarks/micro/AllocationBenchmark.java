package io.github.multipaxos.benchmarks.micro;

import com.sun.management.ThreadMXBean;
import io.github.multipaxos.benchmarks.paxos.LocalCluster;
import io.github.multipaxos.benchmarks.paxos.LocalCluster.Node;
import io.github.multipaxos.benchmarks.paxos.StatelessMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the bytes that the leader and a follower allocate per command, beyond one copy of the
 * payload. The three nodes have real sockets and syncs, because the size of the batches depends on
 * them. The benchmark itself allocates nothing per command.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {"-Xmx2g", "-XX:+UseParallelGC", "-Dio.netty.leakDetection.level=disabled"})
@Warmup(iterations = 4, time = 5)
@Measurement(iterations = 1, time = 5)
public class AllocationBenchmark {

  private static final int PAYLOAD_BYTES = 128;
  private static final long POLL_NANOS = 50_000;

  /** A cluster with a fixed number of commands in flight at its leader. */
  @State(Scope.Benchmark) // with Scope.Thread, JMH would give PerCommand a second cluster
  public static class Load {

    /** The number of commands in flight. */
    @Param({"256", "4096"})
    public int window;

    private final byte[] payload = new byte[PAYLOAD_BYTES];
    private final Queue<CompletableFuture<Boolean>> outstanding = new ArrayDeque<>();
    private @Nullable LocalCluster<StatelessMachine> cluster;
    private @Nullable Node<StatelessMachine> leader;
    private long commands;

    /** Starts the nodes and waits for a leader. */
    @Setup
    public void start() throws IOException, InterruptedException {
      cluster =
          LocalCluster.start(Path.of(System.getProperty("java.io.tmpdir")), StatelessMachine::new);
      leader = cluster.awaitLeader();
    }

    /** Closes the nodes. */
    @TearDown
    public void close() throws IOException {
      if (cluster != null) {
        cluster.close();
      }
    }

    Node<StatelessMachine> leader() {
      return Objects.requireNonNull(leader);
    }

    void propose() {
      if (outstanding.size() == window) {
        CompletableFuture<Boolean> oldest = outstanding.remove();
        while (!oldest.isDone()) {
          LockSupport.parkNanos(POLL_NANOS); // a callback or a blocking join would allocate
        }
        oldest.join();
      }
      outstanding.add(leader().paxos().propose(payload));
      commands++;
    }
  }

  /** The results. JMH adds them up, so each iteration reports its share of the mean. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class PerCommand {

    /** The bytes of the leader's threads and the proposing thread, beyond the payload. */
    public double leaderBytes;

    /** The bytes of the follower that allocates more, beyond the payload. */
    public double followerBytes;

    /** The bytes of all other threads. The results are complete if this is about 0. */
    public double otherBytes;

    /** The mean number of commands in a slot, which share the objects of their batch. */
    public double batchSize;

    private Map<Thread, Long> bytesBefore = Map.of();
    private long commandsBefore;
    private long slotBefore;

    /** Notes the counters. */
    @Setup(Level.Iteration)
    public void begin(Load load) {
      commandsBefore = load.commands;
      slotBefore = load.leader().paxos().status().chosenSlot();
      bytesBefore = allocatedBytes();
    }

    /** Computes the results. */
    @TearDown(Level.Iteration)
    public void end(Load load, BenchmarkParams params) {
      Node<StatelessMachine> leader = load.leader();
      double commands = load.commands - commandsBefore;
      Map<ThreadGroup, Double> bytes = new HashMap<>();
      allocatedBytes()
          .forEach(
              (thread, after) ->
                  bytes.merge(
                      thread.equals(Thread.currentThread())
                          ? leader.threads()
                          : thread.getThreadGroup(),
                      Math.max(0, after - bytesBefore.getOrDefault(thread, 0L)) / commands,
                      Double::sum));
      if (!leader.leads()) {
        throw new IllegalStateException("the leader changed; run nothing else on this machine");
      }
      double follower = 0;
      for (Node<StatelessMachine> node : Objects.requireNonNull(load.cluster).others(leader)) {
        follower = Math.max(follower, Objects.requireNonNull(bytes.remove(node.threads())));
      }
      int shares = params.getMeasurement().getCount() * Math.max(1, params.getForks());
      followerBytes = (follower - PAYLOAD_BYTES) / shares;
      leaderBytes =
          (Objects.requireNonNull(bytes.remove(leader.threads())) - PAYLOAD_BYTES) / shares;
      otherBytes = bytes.values().stream().mapToDouble(Double::doubleValue).sum() / shares;
      batchSize = commands / (leader.paxos().status().chosenSlot() - slotBefore) / shares;
    }

    private static Map<Thread, Long> allocatedBytes() {
      ThreadMXBean counters = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
      Map<Thread, Long> bytes = new HashMap<>();
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        bytes.put(thread, counters.getThreadAllocatedBytes(thread.getId()));
      }
      return bytes;
    }
  }

  /** Proposes a command as soon as the window has room. */
  @Benchmark
  public void propose(Load load, PerCommand results) {
    load.propose();
  }
}
