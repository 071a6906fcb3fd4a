package io.github.multipaxos.examples.register;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.local.CuttableTransport;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.register.WriteOnceRegister;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs three nodes on the loopback address, with their logs in one directory. Not thread-safe. */
final class StoryCluster implements AutoCloseable {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().closeTimeout(Duration.ZERO).build();

  private final Members members;
  private final Path directory;
  private final SortedMap<NodeId, StoryNode> up = new TreeMap<>();

  private StoryCluster(Members members, Path directory) {
    this.members = members;
    this.directory = directory;
  }

  /** Starts three nodes. */
  static StoryCluster open(Path directory) throws IOException {
    StoryCluster cluster = new StoryCluster(Loopback.members(3), directory);
    try {
      for (NodeId id : cluster.members.ids()) {
        cluster.start(id);
      }
      return cluster;
    } catch (IOException e) {
      cluster.close();
      throw e;
    }
  }

  Members members() {
    return members;
  }

  /** Starts a node. A restarted node recovers from its existing log. */
  StoryNode start(NodeId id) throws IOException {
    CuttableTransport transport = new CuttableTransport(NettyTransport.create());
    WriteOnceRegister<String> register =
        WriteOnceRegister.builder(Codec.strings())
            .cluster("stories")
            .self(id.value())
            .members(members)
            .log(FileLog.in(directory.resolve("node-" + id)))
            .transport(transport)
            .config(CONFIG)
            .start();
    StoryNode node = new StoryNode(id, register, transport);
    up.put(id, node);
    return node;
  }

  /**
   * Simulates a crash of a node: it sends no last message and transfers no leadership. Its pending
   * calls fail.
   */
  void kill(StoryNode victim) {
    up.remove(victim.id());
    victim.transport().cut();
    victim.register().close();
  }

  /** Returns the running nodes, ordered by id. */
  List<StoryNode> nodes() {
    return List.copyOf(up.values());
  }

  List<StoryNode> others(StoryNode one) {
    return nodes().stream().filter(node -> !node.id().equals(one.id())).toList();
  }

  /** Waits until all running nodes report the same running leader, and returns it. */
  StoryNode leader() throws InterruptedException {
    return StoryTimeout.await("a leader", this::leaderOfAll);
  }

  private Optional<StoryNode> leaderOfAll() {
    return up.values().stream()
        .filter(node -> node.register().details().role() == Role.LEADER)
        .filter(leader -> up.values().stream().allMatch(node -> follows(node, leader)))
        .findFirst();
  }

  private static boolean follows(StoryNode node, StoryNode leader) {
    return node.register().details().leader().equals(Optional.of(leader.id()));
  }

  @Override
  public void close() {
    up.values().forEach(node -> node.transport().cut());
    up.values().forEach(node -> node.register().close());
    up.clear();
  }
}
