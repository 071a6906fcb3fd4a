package io.github.multipaxos.benchmarks.zookeeper;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import org.apache.zookeeper.Version;

/** Apache ZooKeeper with the recipes of Curator. */
public final class Zookeeper implements LockService {

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public String settings() {
    return "ZooKeeper "
        + Version.getVersion()
        + " with its defaults (forceSync), without metrics; Curator's InterProcessMutex and CuratorCache";
  }

  @Override
  public LockServer start(ReplicaPlacement placement) throws Exception {
    return QuorumServer.start(placement);
  }

  @Override
  public LockClient connect(int port) throws Exception {
    return CuratorClient.connect(port);
  }
}
