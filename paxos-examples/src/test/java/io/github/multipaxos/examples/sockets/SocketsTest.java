package io.github.multipaxos.examples.sockets;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what a transport over sockets does beyond the conformance suite. */
class SocketsTest {
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);

  private final Members members = Loopback.members(2);

  @Test
  void reportThatAPeerHasGone() throws Exception {
    try (Node one = new Node(ONE, "test", members)) {
      try (Node two = new Node(TWO, "test", members)) {
        assertThat(List.of(one.next(), two.next())).containsExactly("connected 2", "connected 1");
      }

      assertThat(List.of(one.next(), one.next())).containsExactly("disconnected 2", "gone 2");
    }
  }

  @Test
  void sayWhyAPeerRefuses() throws Exception {
    try (Node one = new Node(ONE, "test", members);
        Node _ = new Node(TWO, "another", members)) {
      Optional<ConnectionProblem> problem =
          Wait.await("a refusal")
              .until(
                  () -> one.transport.problem(TWO).filter(ConnectionProblem::isRefusal),
                  Optional::isPresent);

      assertThat(problem.orElseThrow().reason()).contains("belongs to cluster 'another'");
    }
  }

  @Test
  void callAPeerAtItsNewAddress() throws Exception {
    Member moved = Member.parse(TWO, Loopback.members(1).get(ONE).orElseThrow().address());
    Members later = Members.of(List.of(members.get(ONE).orElseThrow(), moved));
    try (Node one = new Node(ONE, "test", members);
        Node _ = new Node(TWO, "test", later)) {
      one.transport.setMembers(later);

      assertThat(one.next()).isEqualTo("connected 2");
    }
  }

  /** A huge length, an empty frame, a message before the handshake, and a false greeting. */
  @ParameterizedTest
  @ValueSource(strings = {"00100000", "00000000", "000000020200", "0000000201ff"})
  void hangUpOnAnotherProgram(String bytes) throws Exception {
    Member address = members.get(ONE).orElseThrow();
    try (Node one = new Node(ONE, "test", members);
        Socket stranger = new Socket(address.host(), address.port())) {
      stranger.setSoTimeout(8_000); // before a silent caller would be dropped

      stranger.getOutputStream().write(HexFormat.of().parseHex(bytes));

      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
      try (Node _ = new Node(TWO, "test", members)) {
        assertThat(one.next()).isEqualTo("connected 2");
      }
    }
  }

  private static final class Node implements LocalNode, AutoCloseable {
    private final Transport transport = Transport.over(new Sockets());
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    Node(NodeId id, String cluster, Members members) throws IOException {
      Identity self = new Identity(new ClusterId(cluster), id, id.value(), Boots.latest(1, 1));
      transport.start(self, members, new MemoryPeers(), this);
    }

    String next() throws InterruptedException {
      return String.valueOf(events.poll(30, SECONDS));
    }

    @Override
    public SortedSet<NodeId> firstMembers() {
      return new TreeSet<>(List.of(ONE, TWO));
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      return events.add("message from " + from);
    }

    @Override
    public void connected(NodeId peer) {
      events.add("connected " + peer);
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      events.add("disconnected " + peer);
    }

    @Override
    public void gone(NodeId peer) {
      events.add("gone " + peer);
    }

    @Override
    public void failed(Throwable error) {
      events.add("failed " + error);
    }

    @Override
    public void close() {
      transport.close();
    }
  }
}
