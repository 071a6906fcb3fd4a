package io.github.multipaxos.benchmarks.zookeeper;

import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.benchmarks.system.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper with writes through its own client, which knows all servers. */
public class ZookeeperWrites implements ReplicatedSystem {

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public String settings() {
    return "ZooKeeper with its defaults; setData through a client of any server";
  }

  @Override
  public int portsPerReplica() {
    return LockService.PORTS;
  }

  /** Returns false: the reads of ZooKeeper are not linearizable. */
  @Override
  public boolean reads() {
    return false;
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws Exception {
    System.setProperty(
        "zookeeper.forceSync", placement.durability() == DurabilityMode.FSYNC ? "yes" : "no");
    LockServer server = QuorumServer.start(placement);
    ReplicaAdapter remote = hasRemoteClient() ? connect(placement) : null;
    List<ZooKeeper> own = new ArrayList<>();
    return new ReplicaAdapter() {
      @Override
      public boolean leads() {
        return server.leads();
      }

      @Override
      public Driver driver(Workload workload) {
        if (remote != null) {
          return remote.driver(workload);
        }
        byte[] payload = workload.payload();
        if (own.isEmpty()) {
          own.add(open(placement)); // It serves all later loads too.
        }
        ZooKeeper client = own.get(0);
        return Driver.ofWrites(workload, () -> write(client, payload));
      }

      @Override
      public void close() {} // the server and its clients end with the process
    };
  }

  static ZooKeeper open(ReplicaPlacement placement) {
    StringJoiner servers = new StringJoiner(",");
    for (int id = 1; id <= placement.replicas(); id++) {
      servers.add(ReplicaPlacement.HOST + ":" + placement.port(id, LockService.CLIENT_PORT));
    }
    try {
      return new ZooKeeper(
          servers.toString(), (int) LockService.TIME_TO_LIVE.toMillis(), event -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static CompletableFuture<?> write(ZooKeeper client, byte[] payload) {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    client.setData(
        "/",
        payload,
        -1,
        (code, path, context, stat) -> {
          if (code == Code.OK.intValue()) {
            written.complete(true);
          } else {
            written.completeExceptionally(KeeperException.create(Code.get(code)));
          }
        },
        payload);
    return written;
  }
}
