package io.github.multipaxos.benchmarks.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.RocksDB;

/** SOFAJRaft with one RPC server and one set of timers for all groups. */
public final class JraftGroups implements GroupSystem {

  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public String settings() {
    return "SOFAJRaft, one RPC server, shared timers, a RocksDB for each group; sync, no"
        + " statistics, leaders spread by transfers";
  }

  @Override
  public List<String> jvmOptions() {
    return new Jraft().jvmOptions();
  }

  @Override
  public List<ReplicaAdapter> start(ReplicaPlacement placement, int groups)
      throws IOException, InterruptedException {
    // By default each group would reserve 70 MiB of disk for its write-ahead log.
    StorageOptionsFactory.registerRocksDBColumnFamilyOptions(
        RocksDBLogStorage.class, columnFamily());
    PeerId self = JraftReplica.peer(placement, placement.id());
    RpcServer server = RaftRpcServerFactory.createRaftRpcServer(self.getEndpoint());
    if (!server.init(null)) {
      throw new IOException("the RPC server of SOFAJRaft does not start");
    }
    List<Node> nodes = new ArrayList<>();
    List<ReplicaAdapter> replicas = new ArrayList<>();
    for (int number = 0; number < groups; number++) {
      String name = "group-" + number;
      JraftCounter machine = new JraftCounter();
      NodeOptions options = options(placement, placement.directory().resolve(name), machine);
      RaftGroupService service = new RaftGroupService(name, self, options, server, true);
      nodes.add(service.start(false));
      replicas.add(new JraftReplica(service, nodes.get(number), machine));
    }
    while (!spread(placement, nodes)) {
      Thread.sleep(HEARTBEAT.toMillis());
    }
    return replicas;
  }

  private static ColumnFamilyOptions columnFamily() {
    RocksDB.loadLibrary();
    return StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions().setWriteBufferSize(8 << 20);
  }

  private static NodeOptions options(
      ReplicaPlacement placement, Path directory, JraftCounter machine) throws IOException {
    NodeOptions options =
        JraftReplica.options(placement, DefaultJRaftServiceFactory.newInstance(), machine);
    options.setLogUri(Files.createDirectories(directory).resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    options.setSharedTimerPool(true);
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    // Each group has such a pool, of which it keeps a third, and four queues, which it fills.
    options.setRpcProcessorThreadPoolSize(3);
    options.getRaftOptions().setDisruptorBufferSize(1024);
    options
        .getRaftOptions()
        .setElectionHeartbeatFactor(options.getElectionTimeoutMs() / (int) HEARTBEAT.toMillis());
    return options;
  }

  /** Hands groups to the hosts that should lead them. Returns whether all of those do. */
  private static boolean spread(ReplicaPlacement placement, List<Node> nodes) {
    boolean isSpread = true;
    for (int number = 0; number < nodes.size(); number++) {
      Node node = nodes.get(number);
      PeerId wanted = JraftReplica.peer(placement, 1 + number % placement.replicas());
      if (!wanted.equals(node.getLeaderId())) {
        isSpread = false;
        if (node.isLeader()) {
          node.transferLeadershipTo(wanted);
        }
      }
    }
    return isSpread;
  }
}
