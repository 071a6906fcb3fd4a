package io.github.multipaxos.benchmarks.limit;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.io.IOException;
import java.util.List;

/** The reference system: replicates bytes without a consensus protocol. */
public final class Limit implements ReplicatedSystem {

  private static final long FILE_MEBIBYTES = Long.getLong("limit.fileMebibytes", 256);

  @Override
  public String name() {
    return "limit";
  }

  @Override
  public String settings() {
    return "one thread, native epoll; one write and one sync per group into a recycled file of "
        + FILE_MEBIBYTES
        + " MiB; Netty's leak detection is off";
  }

  @Override
  public boolean elects() {
    return false;
  }

  /** Returns false: data that a follower has not read is kept in the memory of the leader. */
  @Override
  public boolean catchesUp() {
    return false;
  }

  @Override
  public boolean forwards() {
    return false;
  }

  @Override
  public List<String> jvmOptions() {
    return List.of("-Dio.netty.leakDetection.level=disabled");
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    return LimitReplica.start(placement, FILE_MEBIBYTES << 20);
  }
}
