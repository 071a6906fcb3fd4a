package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs one node with a state machine that counts commands. */
final class PaxosReplica implements ReplicaAdapter {

  private final PaxosNode<byte[], Long> node;
  private final CommandCounter counter;

  PaxosReplica(PaxosNode<byte[], Long> node, CommandCounter counter) {
    this.node = node;
    this.counter = counter;
  }

  static PaxosReplica start(ReplicaPlacement placement, NettyOptions network) throws IOException {
    CommandCounter counter = new CommandCounter(Long.getLong(Paxos.STATE_PROPERTY, 0) << 20);
    PaxosNode.Builder<byte[], Long> node = PaxosNode.builder(counter, CommandCounter.codec());
    place(node, placement, network);
    return new PaxosReplica(node.start(), counter);
  }

  /** Sets the options that all plain nodes share. */
  static void place(
      PaxosNode.Builder<?, ?> node, ReplicaPlacement placement, NettyOptions network) {
    node.cluster("benchmark")
        .self(placement.id())
        .members(members(placement))
        .config(config())
        .log(FileLog.in(placement.directory(), log(placement.durability())))
        .transport(NettyTransport.create(network));
  }

  static PaxosConfig config() {
    PaxosConfig.Builder config = PaxosConfig.builder().closeTimeout(Duration.ZERO);
    if (Boolean.getBoolean(Paxos.KEEP_LOG_PROPERTY)) {
      config.snapshotBytes(0);
    }
    return config.build();
  }

  PaxosNode<byte[], Long> node() {
    return node;
  }

  static Members members(ReplicaPlacement placement) {
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= placement.replicas(); id++) {
      members.add(new Member(NodeId.of(id), ReplicaPlacement.HOST, placement.port(id)));
    }
    return Members.of(members);
  }

  static FileLogOptions log(DurabilityMode durability) {
    return FileLogOptions.DEFAULT.withDurability(
        durability == DurabilityMode.FSYNC
            ? io.github.multipaxos.log.Durability.FSYNC
            : io.github.multipaxos.log.Durability.UNSAFE_NO_SYNC);
  }

  @Override
  public boolean leads() {
    return node.details().role() == Role.LEADER;
  }

  @Override
  public Driver driver(Workload workload) {
    byte[] payload = workload.payload();
    return new Driver() {
      @Override
      public void propose(long startNanos, int operations) {
        BiConsumer<Object, Throwable> completion = completion(workload.proposals(), startNanos);
        for (int i = 0; i < operations; i++) {
          node.propose(payload).whenComplete(completion);
        }
      }

      @Override
      public void read(long startNanos, int operations) {
        BiConsumer<Object, Throwable> completion = completion(workload.reads(), startNanos);
        for (int i = 0; i < operations; i++) {
          node.read(Consistency.LINEARIZABLE, counter::count).whenComplete(completion);
        }
      }
    };
  }

  /** Returns a callback that reports one operation. The failure is null if it succeeded. */
  private static BiConsumer<Object, Throwable> completion(
      Completions completions, long startNanos) {
    return (result, failure) -> {
      if (result != null) {
        completions.completed(startNanos, 1);
      } else {
        completions.failed(1, failure);
      }
    };
  }

  @Override
  public void close() {
    node.close();
  }
}
