package io.github.multipaxos.benchmarks.aeron;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.benchmarks.system.Workload;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Aeron Cluster with threads that never sleep. */
public class Aeron implements ReplicatedSystem {

  @Override
  public String name() {
    return "aeron";
  }

  @Override
  public String settings() {
    return "Aeron Cluster, archive with sync level 1, shared threads that yield when idle; client"
        + " over IPC";
  }

  /** Returns the idle strategy of the threads. */
  IdleStrategy idle() {
    return YieldingIdleStrategy.INSTANCE;
  }

  @Override
  public boolean spins() {
    return true;
  }

  @Override
  public int portsPerReplica() {
    return AeronPorts.COUNT;
  }

  @Override
  public List<String> jvmOptions() {
    return List.of(
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
        "-Dagrona.disable.bounds.checks=true");
  }

  /** Returns false: Aeron Cluster has no reads other than commands in the log. */
  @Override
  public boolean reads() {
    return false;
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) {
    return AeronReplica.start(placement, this::idle, new CountingService(), Workload::payloads);
  }
}
