package io.github.multipaxos.examples.demo;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.KvNode;
import io.github.multipaxos.examples.local.CuttableTransport;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Starts and kills the nodes of the demonstration. Not thread-safe. */
final class DemoCluster implements AutoCloseable {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().closeTimeout(Duration.ZERO).build();

  /** New members listen for five times this long before they vote. */
  private static final NettyOptions NETWORK =
      NettyOptions.builder().maxReconnect(Duration.ofMillis(100)).build();

  private final Members members;
  private final Path directory;
  private final SortedMap<NodeId, DemoNode> up = new TreeMap<>();

  private final SortedMap<NodeId, URI> pages = new TreeMap<>();

  private record DemoNode(KvNode node, CuttableTransport transport, OperationsServer status) {}

  DemoCluster(Members members, Path directory) {
    this.members = members;
    this.directory = directory;
  }

  Members members() {
    return members;
  }

  /** Starts a node. A restarted node recovers from its existing log. */
  KvNode start(NodeId id) throws IOException {
    Path data = directory.resolve("node-" + id);
    CuttableTransport transport = new CuttableTransport(NettyTransport.create(NETWORK));
    KvNode.Settings settings = new KvNode.Settings("demo", id.value(), members, CONFIG);
    KvNode node = KvNode.start(settings, FileLog.in(data), transport, event -> {});
    URI before = pages.get(id);
    OperationsOptions options = OperationsOptions.onPort(before == null ? 0 : before.getPort());
    OperationsServer status = node.serveStatus(options.withData(data));
    pages.put(id, status.page());
    up.put(id, new DemoNode(node, transport, status));
    return node;
  }

  /** Returns the address of a node's status page, which a restarted node keeps. */
  URI statusPage(NodeId id) {
    return pages.get(id);
  }

  /** Simulates a crash of a node: it sends no last message and transfers no leadership. */
  void kill(NodeId id) {
    DemoNode victim = up.remove(id);
    victim.status().close();
    victim.transport().cut();
    victim.node().close(); // stops its threads and fails pending calls; nothing is sent
  }

  /** Returns the running nodes, ordered by id. */
  List<KvNode> nodes() {
    List<KvNode> nodes = new ArrayList<>();
    up.values().forEach(running -> nodes.add(running.node()));
    return nodes;
  }

  /** Returns the node that reports the role of leader, if there is one. */
  Optional<KvNode> leader() {
    return nodes().stream().filter(node -> node.status().role() == Role.LEADER).findFirst();
  }

  @Override
  public void close() {
    for (DemoNode running : up.values()) {
      running.node().close();
      running.status().close();
    }
    up.clear();
  }
}
