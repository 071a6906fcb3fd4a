package io.github.multipaxos.benchmarks.jraft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.util.List;

/** SOFAJRaft with its default log storage: RocksDB with a synced write-ahead log. */
public class Jraft implements ReplicatedSystem {

  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public String settings() {
    return "SOFAJRaft, log in RocksDB; sync, larger batches, no statistics";
  }

  /** Returns the factory of the log storage. */
  DefaultJRaftServiceFactory logs() {
    return DefaultJRaftServiceFactory.newInstance();
  }

  @Override
  public List<String> jvmOptions() {
    return List.of(
        "-Dio.netty.leakDetection.level=disabled",
        // Otherwise its RPC library writes log files to the home directory.
        "-Dsofa.middleware.log.disable=true");
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws Exception {
    return JraftReplica.start(placement, logs());
  }
}
