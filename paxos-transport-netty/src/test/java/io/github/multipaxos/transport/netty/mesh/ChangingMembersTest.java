package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.wire.Hello;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes that are not members yet, or not any more, and members that move. */
class ChangingMembersTest {

  private static final NettyOptions OPTIONS =
      NettyOptions.builder()
          .minReconnect(Duration.ofMillis(10))
          .maxReconnect(Duration.ofMillis(100))
          .build();
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final List<TestNode> nodes = new ArrayList<>();

  private TestNode keep(TestNode node) {
    nodes.add(node);
    return node;
  }

  @AfterEach
  void closeAll() {
    nodes.forEach(TestNode::close);
  }

  private static Members without(Members members, int id) {
    return Members.of(members.all().stream().filter(member -> member.id().value() != id).toList());
  }

  private static void awaitConnected(TestNode one, int other) {
    await().atMost(MAX_WAIT).until(() -> one.isConnected(other));
  }

  private static void requireBothWays(TestNode one, TestNode three) {
    awaitConnected(one, 3);
    awaitConnected(three, 1);
    three.sendNow(1, new Fetch(1, 1));
    await().atMost(MAX_WAIT).until(() -> !one.receivedFrom(3).isEmpty());
    one.sendNow(3, new Fetch(2, 2));
    await().atMost(MAX_WAIT).until(() -> !three.receivedFrom(1).isEmpty());
  }

  @Test
  void connectsWithANodeThatIsNoMemberAndForgetsItWhenItHasGone() throws IOException {
    Members all = Loopback.members(3);
    TestNode one = keep(TestNode.start(without(all, 3), OPTIONS, 1, 1));
    TestNode joining = TestNode.join(all, OPTIONS, 3);

    requireBothWays(one, joining);

    joining.close();
    await().atMost(MAX_WAIT).until(() -> !one.isConnected(3));
  }

  @Test
  void connectsWithAMemberThatWasAddedAndKeepsOneThatWasRemovedWhileItIsThere() throws IOException {
    Members all = Loopback.members(3);
    TestNode one = keep(TestNode.join(without(all, 3), OPTIONS, 1));
    TestNode three = keep(TestNode.join(without(all, 1), OPTIONS, 3)); // does not know node 1

    one.transport().setMembers(all);
    requireBothWays(one, three);

    one.transport().setMembers(without(all, 3));
    one.sendNow(3, new Fetch(3, 3));
    await().atMost(MAX_WAIT).until(() -> three.receivedFrom(1).size() == 2);
    assertThat(one.isConnected(3)).isTrue();
  }

  /**
   * If the attempt continued, the other node would admit this one as a guest and connect back. Two
   * nodes that are not each other's members would repeat that forever.
   */
  @Test
  void abortsAConnectionAttemptToANodeThatWasRemoved() throws IOException {
    Members all = Loopback.members(2);
    NettyOptions noTimeout = NettyOptions.builder().handshakeTimeout(Duration.ofMinutes(5)).build();
    try (ServerSocket two =
        new ServerSocket(TestMembers.port(all, 2), 5, InetAddress.getLoopbackAddress())) {
      TestNode one = keep(TestNode.join(all, noTimeout, 1));
      try (RawPeer dialled = RawPeer.accept(two)) {
        assertThat(dialled.hear()).isInstanceOf(Hello.class);

        one.transport().setMembers(without(all, 2));

        assertThat(dialled.isClosedByOther()).isTrue();
      }
    }
  }

  /** Node 1 has an outdated address of node 3, and learns the right one from node 3. */
  @Test
  void findsAMemberThatHasMoved() throws IOException {
    Members now = Loopback.members(3);
    Member moved = new Member(NodeId.of(3), "127.0.0.1", TestMembers.port(Loopback.members(1), 1));
    Members outdated = without(now, 3).with(moved);
    TestNode one = keep(TestNode.start(outdated, OPTIONS, 1, 1));
    TestNode three = keep(TestNode.start(now, OPTIONS, 3, 1));

    requireBothWays(one, three);
  }

  /** An older node that stayed connected would not receive what is new, nor learn why. */
  @Test
  void refusesAConnectedNodeThatIsTooOldWhenTheClusterIsUpgraded() throws IOException {
    Versions upgraded = new Versions(Versions.NEWEST_LEVEL, 2);
    Members all = Loopback.members(3);
    TestNode one = keep(TestNode.start(all, OPTIONS, 1, upgraded));
    TestNode two = keep(TestNode.start(all, OPTIONS, 2, upgraded));
    TestNode old = keep(TestNode.start(all, OPTIONS, 3, new Versions(Versions.NEWEST_LEVEL, 1)));
    awaitConnected(one, 2);
    requireBothWays(one, old);

    one.use(upgraded);
    one.transport().setMembers(all);

    await().atMost(MAX_WAIT).until(() -> !old.rejecters().isEmpty());
    assertThat(old.rejecters().get(0))
        .startsWith("1: the state machine of node 3 supports command version 1");
    assertThat(one.isConnected(3)).isFalse();
    assertThat(one.isConnected(2) && two.isConnected(1)).isTrue();
  }
}
