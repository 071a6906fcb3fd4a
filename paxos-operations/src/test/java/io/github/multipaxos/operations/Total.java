package io.github.multipaxos.operations;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** A replicated sum. */
public final class Total implements StateMachine<Long, Long> {

  private long sum;

  /** Starts a cluster whose nodes add up numbers. */
  public static MemoryCluster<Total, Long, Long> cluster(int nodes) {
    return MemoryCluster.start(nodes, Total::new, Codec.longs());
  }

  /** Starts a cluster whose leader outlasts a short pause of this process. */
  public static MemoryCluster<Total, Long, Long> steadyCluster(int nodes) {
    PaxosConfig config =
        PaxosConfig.builder()
            .electionTimeout(Duration.ofSeconds(2))
            .operationTimeout(Duration.ofSeconds(30))
            .closeTimeout(Duration.ZERO)
            .build();
    return MemoryCluster.start(nodes, Total::new, Codec.longs(), config);
  }

  /** Starts a cluster that stays at level 1 until it is asked to upgrade. */
  public static MemoryCluster<Total, Long, Long> clusterAtFirstLevel(int nodes) {
    PaxosConfig config =
        PaxosConfig.builder()
            .heartbeat(Duration.ofMillis(50))
            .electionTimeout(Duration.ofMillis(300))
            .retransmit(Duration.ofMillis(100))
            .operationTimeout(Duration.ofSeconds(30))
            .closeTimeout(Duration.ZERO)
            .upgradeDelay(Duration.ZERO)
            .build();
    return MemoryCluster.start(nodes, Total::new, Codec.longs(), config);
  }

  @Override
  public Long apply(Long amount, Moment at) {
    sum += amount;
    return sum;
  }

  @Override
  public Snapshot snapshot() {
    long captured = sum;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sum = new DataInputStream(in).readLong();
  }

  /** Returns the present sum. */
  public long sum() {
    return sum;
  }
}
