package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.util.List;

/** This library: {@code PaxosNode} with {@code FileLog} and {@code NettyTransport}. */
public class Paxos implements ReplicatedSystem {

  /** The system property of a replica process with the size of its snapshots, in MiB. */
  public static final String STATE_PROPERTY = "paxos.stateMebibytes";

  /** The system property that turns the snapshots of a replica process off. */
  public static final String KEEP_LOG_PROPERTY = "paxos.keepLog";

  @Override
  public String name() {
    return "paxos";
  }

  @Override
  public String settings() {
    return "FileLog and NettyTransport with their defaults; Netty's leak detection is off unless cold";
  }

  @Override
  public List<String> jvmOptions() {
    return List.of("-Dio.netty.leakDetection.level=disabled");
  }

  /** Returns none: a cold run shows what a user gets who sets nothing. */
  @Override
  public List<String> coldJvmOptions() {
    return List.of();
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    return PaxosReplica.start(placement, network());
  }

  /** Returns the options of the transport. */
  NettyOptions network() {
    return NettyOptions.defaults();
  }
}
