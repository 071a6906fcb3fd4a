package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three nodes on real sockets, with a proxy for each direction of a link. Node 2 leads. Only node 1
 * ever times out, and node 3 refuses its pre-votes, so only a hint can replace the leader.
 */
@Tag("full")
class ClosedSocketsTest {

  private static final Duration NEVER = Duration.ofHours(1);
  private static final NodeId LEADER = NodeId.of(2);

  private final Members ports = Loopback.members(3);
  private final Map<List<Integer>, TcpProxy> proxies = new HashMap<>(); // by caller and callee
  private final Map<Integer, PaxosNode<Long, Long>> nodes = new TreeMap<>();
  private final Map<Integer, Watched> transports = new TreeMap<>();
  private volatile CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
  private Ballot led = Ballot.NONE;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private static final class Watched extends ForwardingTransport {
    private final Set<Integer> connected = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> hints = ConcurrentHashMap.newKeySet();

    Watched(NettyOptions options) {
      super(NettyTransport.create(options));
    }

    @Override
    public void connected(NodeId peer) {
      super.connected(peer);
      connected.add(peer.value());
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      super.disconnected(peer, reason);
      connected.remove(peer.value());
    }

    @Override
    public void gone(NodeId peer) {
      super.gone(peer);
      hints.add(peer);
    }
  }

  @BeforeEach
  void startAll() throws IOException {
    for (int id = 1; id <= 3; id++) {
      start(id);
    }
    awaitAllConnected();
    nodes.values().forEach(node -> node.whenReady().join());
    until(
        () -> {
          Optional<NodeId> leader = nodes.get(3).details().leader();
          if (leader.isPresent() && !leader.get().equals(LEADER) && transfer.isDone()) {
            transfer = nodes.get(leader.get().value()).transferLeadership(LEADER);
          }
          return nodes.values().stream()
              .allMatch(node -> node.details().leader().equals(Optional.of(LEADER)));
        });
    nodes.get(2).propose(0L).join();
    led = nodes.get(2).details().ballot();
  }

  private void start(int id) throws IOException {
    StringJoiner members = new StringJoiner(",");
    for (int to = 1; to <= 3; to++) {
      TcpProxy proxy = TcpProxy.to(port(to));
      proxies.put(List.of(id, to), proxy);
      members.add(to + "=" + proxy.address());
    }
    proxies.get(List.of(id, id)).down(); // the peers would also try the address that it advertises
    transports.put(
        id,
        new Watched(
            NettyOptions.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(id)))
                .maxReconnect(Duration.ofMillis(100))
                .connectTimeout(NEVER)
                .handshakeTimeout(NEVER)
                .silenceTimeout(NEVER)
                .build()));
    PaxosConfig config =
        PaxosConfig.builder()
            .electionTimeout(id == 1 ? Duration.ofSeconds(1) : NEVER)
            .operationTimeout(NEVER)
            .closeTimeout(Duration.ZERO)
            .build();
    nodes.put(
        id,
        PaxosNode.builder(new Echo(), Codec.longs())
            .self(id)
            .members(members.toString())
            .config(config)
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(transports.get(id))
            .start());
  }

  private int port(int id) {
    return ports.get(NodeId.of(id)).orElseThrow().port();
  }

  @AfterEach
  void closeAll() {
    nodes.values().forEach(PaxosNode::close);
    proxies.values().forEach(TcpProxy::close);
  }

  private static void until(Callable<Boolean> holds) {
    await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(20)).until(holds);
  }

  private void awaitAllConnected() {
    until(() -> transports.values().stream().allMatch(it -> it.connected.size() == 2));
  }

  private boolean isConnected(int from, int to) {
    return transports.get(from).connected.contains(to);
  }

  private void cut(int one, int other) {
    proxies.get(List.of(one, other)).down();
    proxies.get(List.of(other, one)).down();
    until(() -> !isConnected(one, other) && !isConnected(other, one));
  }

  private void heal(int one, int other) {
    proxies.get(List.of(one, other)).heal();
    proxies.get(List.of(other, one)).heal();
    until(() -> isConnected(one, other) && isConnected(other, one));
  }

  private void awaitHint(int id) {
    until(() -> transports.get(id).hints.contains(LEADER));
  }

  private void assertLeaderHasStayed() {
    assertThat(nodes.get(1).propose(1L).join()).isEqualTo(1);
    assertThat(nodes.get(3).propose(3L).join()).isEqualTo(3);
    assertThat(nodes.get(2).details().ballot()).isEqualTo(led);
    assertThat(nodes.get(3).details().leader()).contains(LEADER);
  }

  @Test
  void replacesALeaderWhoseSocketsClose() {
    nodes.get(2).close(); // hands nothing over, because its closeTimeout is zero

    until(() -> nodes.get(3).details().leader().filter(it -> !it.equals(LEADER)).isPresent());
  }

  @Test
  void keepsALeaderWithOneCutLink() {
    cut(2, 1);
    awaitHint(1);

    assertLeaderHasStayed();
  }

  @Test
  void keepsALeaderWhoseLinksAreTheLastToReturnAfterAReset() {
    cut(1, 3);
    cut(2, 1);
    cut(2, 3);
    awaitHint(1);
    awaitHint(3);

    heal(1, 3);
    assertThat(nodes.get(3).details().leader()).contains(LEADER);
    heal(2, 1);
    heal(2, 3);

    assertLeaderHasStayed();
  }
}
