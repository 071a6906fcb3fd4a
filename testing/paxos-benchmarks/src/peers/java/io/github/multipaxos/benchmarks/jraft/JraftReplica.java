package io.github.multipaxos.benchmarks.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.benchmarks.system.Workload;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Runs one node and sends operations with {@code Node.apply} and {@code Node.readIndex}. */
final class JraftReplica implements ReplicaAdapter {

  private static final String GROUP = "benchmark";
  private static final byte[] NO_CONTEXT = {};

  private final RaftGroupService service;
  private final Node node;
  private final JraftCounter machine;

  JraftReplica(RaftGroupService service, Node node, JraftCounter machine) {
    this.service = service;
    this.node = node;
    this.machine = machine;
  }

  static JraftReplica start(ReplicaPlacement placement, JRaftServiceFactory logs)
      throws IOException {
    JraftCounter machine = new JraftCounter();
    RaftGroupService service =
        new RaftGroupService(
            GROUP, peer(placement, placement.id()), options(placement, logs, machine));
    Node node = service.start();
    if (node == null) {
      throw new IOException("SOFAJRaft does not start");
    }
    return new JraftReplica(service, node, machine);
  }

  static PeerId peer(ReplicaPlacement placement, int replica) {
    return new PeerId(ReplicaPlacement.HOST, placement.port(replica));
  }

  static NodeOptions options(
      ReplicaPlacement placement, JRaftServiceFactory logs, JraftCounter machine) {
    Configuration members = new Configuration();
    for (int id = 1; id <= placement.replicas(); id++) {
      members.addPeer(peer(placement, id));
    }
    NodeOptions options = new NodeOptions();
    options.setInitialConf(members);
    if (!Boolean.getBoolean(ReplicatedSystem.DEFAULT_TIMEOUTS)) {
      options.setElectionTimeoutMs(2000); // other processes on the same cores can delay a heartbeat
    }
    options.setFsm(machine);
    options.setServiceFactory(logs);
    options.setLogUri(placement.directory().resolve("log").toString());
    options.setRaftMetaUri(placement.directory().resolve("meta").toString());
    options.setRaftOptions(raftOptions(placement.durability() == DurabilityMode.FSYNC));
    return options;
  }

  private static RaftOptions raftOptions(boolean syncs) {
    RaftOptions options = new RaftOptions();
    options.setSync(syncs);
    options.setSyncMeta(
        syncs); // syncs votes and terms, which Raft requires; no cost without elections
    options.setOpenStatistics(false); // the statistics of RocksDB are not used
    options.setApplyBatch(256); // the maximum number of proposals per entry of the log queue
    options.setMaxEntriesSize(4096); // entries per message to a follower: a full window
    options.setMaxBodySize(4 << 20);
    options.setMaxAppendBufferSize(4 << 20); // bytes per write and sync of the log
    options.setDisruptorBufferSize(
        1 << 16); // with a smaller buffer, large windows are rejected as busy
    return options;
  }

  @Override
  public boolean leads() {
    return machine.leads();
  }

  @Override
  public Driver driver(Workload workload) {
    if (!leads()) {
      throw new IllegalStateException("SOFAJRaft takes proposals at its leader only");
    }
    byte[] payload = workload.payload();
    return new Driver() {
      @Override
      public void propose(long startNanos, int operations) {
        Closure done = status -> recordResult(workload.proposals(), startNanos, status);
        for (int i = 0; i < operations; i++) {
          node.apply(new Task(ByteBuffer.wrap(payload), done));
        }
      }

      @Override
      public void read(long startNanos, int operations) {
        for (int i = 0; i < operations; i++) {
          node.readIndex(NO_CONTEXT, reading(workload.reads(), startNanos));
        }
      }
    };
  }

  private ReadIndexClosure reading(Completions reads, long startNanos) {
    return new ReadIndexClosure() {
      @Override
      public void run(Status status, long index, byte[] context) {
        machine.count();
        recordResult(reads, startNanos, status);
      }
    };
  }

  private static void recordResult(Completions completions, long startNanos, Status status) {
    if (status.isOk()) {
      completions.completed(startNanos, 1);
    } else {
      completions.failed(1, new IOException(status.toString()));
    }
  }

  @Override
  public void close() {
    service.shutdown();
    try {
      service.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
