package io.github.multipaxos.transport.netty.mesh;

import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Three addresses, and the hosts and lone nodes that a test starts on them. */
final class TestHosts implements AutoCloseable {

  static final NettyOptions OPTIONS =
      NettyOptions.builder()
          .minReconnect(Duration.ofMillis(5))
          .maxReconnect(Duration.ofMillis(20))
          .connectTimeout(Duration.ofSeconds(60))
          .handshakeTimeout(Duration.ofSeconds(60))
          .silenceTimeout(Duration.ofSeconds(60))
          .build();

  private final Members members = Loopback.members(3);
  private final List<SharedPort> ports = new ArrayList<>();
  private final List<TestNode> loneNodes = new ArrayList<>();

  TestHosts() throws IOException {}

  Members members() {
    return members;
  }

  int port(int host) {
    return TestMembers.port(members, host);
  }

  SharedPort open(int host) throws IOException {
    return open(host, OPTIONS);
  }

  SharedPort open(int host, NettyOptions options) throws IOException {
    ClusterId cluster = new ClusterId(TestNode.CLUSTER);
    ports.add(SharedPort.open(cluster, members.get(NodeId.of(host)).orElseThrow(), options));
    return ports.get(ports.size() - 1);
  }

  /** Opens a host that has a name in its settings, and listens on its loopback address. */
  SharedPort open(String cluster, Member self, NettyOptions options, boolean isFleet)
      throws IOException {
    NettyOptions local = options.with(Settings.of(Map.of("listen", "127.0.0.1:" + self.port())));
    ports.add(SharedPort.open(new ClusterId(cluster), self, List.of(self), local, isFleet));
    return ports.get(ports.size() - 1);
  }

  Member host(int id) {
    return members.get(NodeId.of(id)).orElseThrow();
  }

  /** Returns replicas with the addresses of their hosts. */
  Members replicas(int... ids) {
    List<String> each = new ArrayList<>();
    for (int id : ids) {
      each.add(id + "=127.0.0.1:" + port(id % SharedPort.HOST_IDS));
    }
    return Members.parse(String.join(",", each));
  }

  /** Starts a replica of a group that has hosts 1 and 2. */
  TestNode group(SharedPort port, String name, int id) throws IOException {
    return group(port, name, replicas(1, 2), id);
  }

  TestNode group(SharedPort port, String name, Members replicas, int id) throws IOException {
    return TestNode.start(port.group(name, OPTIONS), TestNode.CLUSTER + "." + name, replicas, id);
  }

  TestNode main(SharedPort port, Members replicas, int id) throws IOException {
    return TestNode.start(port.main(), TestNode.CLUSTER, replicas, id);
  }

  TestNode lone(NettyOptions options, Members replicas, int id) throws IOException {
    loneNodes.add(TestNode.start(NettyTransport.create(options), TestNode.CLUSTER, replicas, id));
    return loneNodes.get(loneNodes.size() - 1);
  }

  static void until(Callable<Boolean> holds) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .until(holds);
  }

  /** Waits for a problem with a peer whose reason contains a text. */
  static ConnectionProblem problem(TestNode node, int peer, String text) {
    return await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .until(
            () -> node.transport().problem(NodeId.of(peer)),
            found -> found.filter(it -> it.reason().contains(text)).isPresent())
        .orElseThrow();
  }

  @Override
  public void close() {
    loneNodes.forEach(TestNode::close);
    ports.forEach(SharedPort::close);
  }
}
