package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.OPTIONS;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.problem;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Hosts with several groups, over real sockets. */
@Isolated // captures the log
class HostPortTest {

  private TestHosts hosts;
  private LogCapture log;

  @BeforeEach
  void begin() throws IOException {
    hosts = new TestHosts();
    log = LogCapture.begin();
  }

  @AfterEach
  void closeAll() {
    hosts.close();
    log.close();
  }

  private static Message message(int number) {
    return new ReadIndexRequest(1, number);
  }

  private List<TestNode> groups(SharedPort port, int id, int count) throws IOException {
    List<TestNode> groups = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      groups.add(hosts.group(port, "g" + number, id));
    }
    return groups;
  }

  private static void awaitConnected(List<TestNode> groups, int peer) {
    until(() -> groups.stream().allMatch(it -> it.isConnected(peer)));
  }

  @Test
  void deliversEachMessageToItsGroupOnAFewLoops() throws Exception {
    SharedPort one = hosts.open(1);
    SharedPort two = hosts.open(2);
    List<TestNode> senders = groups(one, 1, 20);
    List<TestNode> receivers = groups(two, 2, 20);
    senders.add(hosts.main(one, hosts.replicas(1, 2), 1));
    receivers.add(hosts.main(two, hosts.replicas(1, 2), 2));
    awaitConnected(senders, 2);

    for (int number = 0; number < senders.size(); number++) {
      senders.get(number).sendNow(2, message(number + 1));
    }

    until(() -> receivers.stream().allMatch(it -> it.receivedCount() > 0));
    Set<Object> loops = new HashSet<>();
    for (int number = 0; number < receivers.size(); number++) {
      assertThat(receivers.get(number).receivedFrom(1)).containsExactly(message(number + 1));
      loops.add(receivers.get(number).transport().eventLoop().orElseThrow());
    }
    assertThat(loops).hasSize(Math.min(8, Runtime.getRuntime().availableProcessors()) + 1);
  }

  @Test
  void connectsMainWithALoneNodeAndTellsBothWhyAGroupCannot() throws Exception {
    TestNode lone = hosts.lone(OPTIONS, hosts.replicas(1, 2), 2);
    SharedPort one = hosts.open(1);
    TestNode main = hosts.main(one, hosts.replicas(1, 2), 1);
    TestNode locks = hosts.group(one, "locks", 1);

    until(() -> main.isConnected(2) && lone.isConnected(1));
    assertThat(problem(locks, 2, "without groups").reason())
        .contains("host 2", "group 'locks'", "start it as a PaxosHost");
    until(() -> !log.lines("this node has no groups").isEmpty());

    lone.close();
    awaitConnected(List.of(hosts.group(hosts.open(2), "locks", 2)), 1);
  }

  /** So does a proxy whose backend is down. */
  @Test
  void doesNotTakeAPeerThatClosesWithoutAnAnswerForALoneNode() throws Exception {
    try (ServerSocket two = new ServerSocket(hosts.port(2), 5, InetAddress.getLoopbackAddress())) {
      TestNode locks = hosts.group(hosts.open(1), "locks", 1);
      two.accept().close();

      ConnectionProblem problem = problem(locks, 2, "group 'locks'");
      assertThat(problem.kind()).isEqualTo(ConnectionProblem.Kind.UNREACHABLE);
      assertThat(problem.reason()).contains("check that it is running", "proxy");
    }
  }

  /** So does a node of commit 022ffe1c with TLS. */
  @Test
  void explainsAPeerThatAnswersThePrefaceWithAFrame() throws Exception {
    try (ServerSocket two = new ServerSocket(hosts.port(2), 5, InetAddress.getLoopbackAddress())) {
      TestNode locks = hosts.group(hosts.open(1), "locks", 1);
      try (RawPeer old = RawPeer.accept(two)) {
        old.say(new Refusal(RefusalReason.ENCRYPTION_DIFFERS, "uses TLS"));

        assertThat(problem(locks, 2, "without groups").isRefusal()).isTrue();
      }
    }
  }

  @Test
  void explainsUnknownGroupsInOneLineAndConnectsEachWhenThePeerStartsIt() throws Exception {
    SharedPort two = hosts.open(2);
    List<TestNode> early = groups(hosts.open(1), 1, 20);

    for (int number = 0; number < early.size(); number++) {
      ConnectionProblem problem = problem(early.get(number), 2, "does not run");
      assertThat(problem.kind()).isEqualTo(ConnectionProblem.Kind.REFUSED_BY_PEER);
      assertThat(problem.reason()).contains("host 2", "'g" + number + "'", "start the group");
    }
    assertThat(log.lines("INFO waits for peer=2 to start the group")).hasSize(1);
    assertThat(log.lines("does not run")).isEmpty();

    for (int number : List.of(13, 7)) { // which do not know host 1, and so cannot call first
      TestNode late = hosts.group(two, "g" + number, hosts.replicas(2), 2);
      awaitConnected(List.of(late), 1);
    }
  }

  @Test
  void namesTheLetterCaseOfThePeer() throws Exception {
    hosts.group(hosts.open(2), "Locks", 2);

    TestNode locks = hosts.group(hosts.open(1), "locks", 1);

    assertThat(problem(locks, 2, "letter case").reason()).contains("host 2", "'locks'", "'Locks'");
  }

  @Test
  void logsALostPeerOnceAndReconnectsAllGroups() throws Exception {
    SharedPort two = hosts.open(2);
    groups(two, 2, 20);
    List<TestNode> groups = groups(hosts.open(1), 1, 20);
    awaitConnected(groups, 2);

    two.close();
    groups.forEach(group -> problem(group, 2, "refused"));
    assertThat(log.lines("disconnected host=2")).hasSize(1);
    assertThat(log.lines("cannot reach peer=2")).isEmpty();

    groups(hosts.open(2), 2, 20);
    awaitConnected(groups, 2);
    assertThat(log.lines("INFO connected host=2")).hasSize(2);
  }

  @Test
  void pausesOnlyTheSocketsOfAFullReplica() throws Exception {
    List<TestNode> senders = groups(hosts.open(1), 1, 9); // so that some share a loop
    List<TestNode> receivers = groups(hosts.open(2), 2, 9);
    awaitConnected(senders, 2);
    TestNode full = receivers.remove(0);
    full.full(true);
    senders.get(0).sendNow(2, message(1));
    until(() -> full.receivedCount() == 1);

    senders.forEach(sender -> sender.sendNow(2, message(2)));

    until(() -> receivers.stream().allMatch(it -> it.receivedCount() == 1));
    assertThat(full.receivedCount()).isEqualTo(1);
    full.transport().resume();
    until(() -> full.receivedCount() == 2);
  }

  /** Host 2 is connected, and host 3 never answers. */
  @Test
  void keepsNoSocketAndNoReferenceOfAClosedReplica() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode peer = hosts.group(hosts.open(2), "locks", 2);
    try (ServerSocket three =
        new ServerSocket(hosts.port(3), 5, InetAddress.getLoopbackAddress())) {
      TestNode replica = hosts.group(one, "locks", hosts.replicas(1, 2, 3), 1);
      WeakReference<TestNode> reference = new WeakReference<>(replica);
      awaitConnected(List.of(replica), 2);
      until(() -> peer.isConnected(1));

      try (Socket unanswered = three.accept()) {
        replica.close();
        replica = null;

        unanswered.setSoTimeout(30_000);
        unanswered.getInputStream().readAllBytes(); // ends when the socket closes
      }
      until(() -> !peer.isConnected(1));
      until(
          () -> {
            System.gc();
            return reference.get() == null;
          });
    }
    awaitConnected(List.of(hosts.group(one, "locks", 1)), 2);
  }

  @Test
  void servesOtherGroupsAndCollectsFewSocketsWhileTheLoopOfMainHangs() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode main = hosts.main(one, hosts.replicas(1), 1);
    List<RawPeer> callers = new ArrayList<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    main.transport().eventLoop().orElseThrow().execute(released::join);
    try {
      for (int count = 0; count <= Listener.MAX_UNIDENTIFIED; count++) {
        callers.add(RawPeer.dial(hosts.port(1)).write(new byte[1]));
      }

      until(() -> !log.lines("takes no connections").isEmpty());
      hosts.group(one, "locks", 1);
      awaitConnected(List.of(hosts.group(hosts.open(2), "locks", 2)), 1);
    } finally {
      released.complete(null);
      for (RawPeer caller : callers) {
        caller.close();
      }
    }
  }

  @Test
  void refusesNamesAndIdsThatCannotWork() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode first = hosts.group(one, "locks", 1);
    Member high = new Member(NodeId.of(10_000), "127.0.0.1", hosts.port(3));

    assertThatThrownBy(() -> hosts.group(one, "LOCKS", 1)).hasMessageContaining("'locks' runs");
    assertThatThrownBy(() -> one.group("a/b", OPTIONS)).hasMessageContaining("'a/b'");
    assertThatThrownBy(() -> SharedPort.open(new ClusterId("shop"), high, OPTIONS))
        .hasMessageContaining("below 10000");
    assertThatThrownBy(() -> hosts.open(1)).isInstanceOf(IOException.class);

    hosts.group(hosts.open(2), "locks", 2);
    awaitConnected(List.of(first), 2);
    one.close();
    assertThatThrownBy(() -> hosts.group(one, "late", 1)).hasMessageContaining("host is closed");
  }

  @Test
  void warnsOnNeitherSideWhileAHostHasYetToLearnItsId() throws Exception {
    hosts.main(hosts.open(2), hosts.replicas(2), 2);
    hosts.main(hosts.open(1), hosts.replicas(10_001, 10_002), 10_001);

    TestHosts.until(() -> log.lines("meant for node 10002").size() >= 2);
    assertThat(log.lines("meant for node 10002")).allMatch(it -> it.contains("INFO"));
  }
}
