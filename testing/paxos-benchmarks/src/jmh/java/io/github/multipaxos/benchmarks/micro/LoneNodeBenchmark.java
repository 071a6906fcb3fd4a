package io.github.multipaxos.benchmarks.micro;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.paxos.StatelessMachine;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the path of a command through a cluster with a single node, from {@code propose} to the
 * result: operation limits, step, log, apply and completion, without peers and syncs.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class LoneNodeBenchmark {

  private static final int COMMANDS = 256;
  private static final byte[] NOT_LOOKED_AT = {};

  private final byte[] payload = new byte[128];
  private @Nullable TemporaryLog directory;
  private @Nullable PaxosNode<byte[], Boolean> node;

  /** Starts the node and waits until it is the leader. */
  @Setup
  public void start() throws IOException {
    directory = new TemporaryLog();
    node =
        PaxosNode.builder(new StatelessMachine(), Codec.of(bytes -> bytes, bytes -> NOT_LOOKED_AT))
            .self(1)
            .members(Loopback.members(1))
            .log(directory.log())
            .transport(NettyTransport.create())
            .start();
    node.propose(payload).join();
  }

  /** Closes the node. */
  @TearDown
  public void close() throws IOException {
    if (node != null) {
      node.close();
    }
    if (directory != null) {
      directory.close();
    }
  }

  /** Proposes a number of commands and waits for all results. */
  @Benchmark
  @OperationsPerInvocation(COMMANDS)
  public long propose() throws InterruptedException {
    if (node == null) {
      throw new IllegalStateException("not started");
    }
    CountDownLatch applied = new CountDownLatch(COMMANDS);
    for (int i = 0; i < COMMANDS; i++) {
      node.propose(payload).whenComplete((result, failure) -> applied.countDown());
    }
    applied.await();
    return applied.getCount();
  }
}
