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

  /** Returns timeouts of a day, so that no part takes another for dead after a suspension. */
  @Override
  public List<String> suspensionJvmOptions() {
    return List.of(
        "-Daeron.driver.timeout=86400000",
        "-Daeron.client.liveness.timeout=86400s",
        "-Daeron.image.liveness.timeout=86400s",
        "-Daeron.publication.connection.timeout=86400s",
        "-Daeron.flow.control.receiver.timeout=86400s",
        "-Daeron.archive.connect.timeout=86400s",
        "-Daeron.cluster.session.timeout=86400s",
        "-Daeron.cluster.leader.heartbeat.timeout=86400s",
        // Aeron demands that these two exceed the timeouts for clients and for the leader.
        "-Daeron.publication.unblock.timeout=172800s",
        "-Daeron.cluster.startup.canvass.timeout=172800s");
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
