package io.github.multipaxos.benchmarks.zookeeper;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper with several connections from a process of their own, which take writes in turn. */
public final class ZookeeperRemote extends ZookeeperWrites {

  private static final int CONNECTIONS = 16;

  @Override
  public String name() {
    return "zookeeper-remote";
  }

  @Override
  public String settings() {
    return "ZooKeeper with its defaults; setData through "
        + CONNECTIONS
        + " connections to any server";
  }

  @Override
  public boolean isComparedWithPaxos() {
    return true;
  }

  @Override
  public boolean hasRemoteClient() {
    return true;
  }

  @Override
  public ReplicaAdapter connect(ReplicaPlacement placement) {
    List<ZooKeeper> clients = new ArrayList<>();
    AtomicInteger turn = new AtomicInteger();
    return new ReplicaAdapter() {
      @Override
      public boolean leads() {
        return false;
      }

      @Override
      public Driver driver(Workload workload) {
        while (clients.size() < CONNECTIONS) {
          clients.add(open(placement));
        }
        byte[] payload = workload.payload();
        return Driver.ofWrites(
            workload,
            () -> write(clients.get(Math.floorMod(turn.getAndIncrement(), CONNECTIONS)), payload));
      }

      @Override
      public void close() {} // the connections end with the process
    };
  }
}
