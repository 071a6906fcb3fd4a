package io.github.multipaxos.node.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Greeting;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.Meeting;
import io.github.multipaxos.spi.PeerMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Node 2 calls over a transport that only moves bytes. The transport's tests cover each refusal.
 */
class HandshakeTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final NodeId THREE = NodeId.of(3);

  private final Node one = new Node(1);
  private final Node two = new Node(2);
  private End caller;
  private End called;

  private static final class Node implements LocalNode, PeerMemory {
    final Identity self;
    final Map<NodeId, KnownPeer> notes = new HashMap<>();
    final Queue<Runnable> unsynced = new ArrayDeque<>();
    final List<String> events = new ArrayList<>();
    final List<NodeId> namedBy = new ArrayList<>();
    final Map<NodeId, Long> presented = new HashMap<>();
    SortedSet<NodeId> firstMembers = new TreeSet<>(List.of(ONE, TWO, THREE));
    VoterDirectories directories = VoterDirectories.NONE;
    LogPosition position = LogPosition.NONE;
    Versions used = Versions.FIRST;
    long clusterId;
    boolean isNamedVoter;
    boolean isRejected;

    Node(int id) {
      self = new Identity(new ClusterId("orders"), NodeId.of(id), 11L * id, Boots.latest(1, id));
    }

    Handshake start() {
      return handshake(self, "host:" + self.node(), this);
    }

    void hasMet(NodeId peer, long incarnation, long boot) {
      notes.put(peer, new KnownPeer(peer, incarnation, boot, 1, LogPosition.NONE));
    }

    void sync() {
      while (!unsynced.isEmpty()) {
        unsynced.remove().run();
      }
    }

    @Override
    public SortedSet<NodeId> firstMembers() {
      return firstMembers;
    }

    @Override
    public VoterDirectories directories() {
      return directories;
    }

    @Override
    public LogPosition position() {
      return position;
    }

    @Override
    public Versions supported() {
      return new Versions(5, 1);
    }

    @Override
    public Versions used() {
      return used;
    }

    @Override
    public long clusterId() {
      return clusterId;
    }

    @Override
    public boolean isNamedVoter() {
      return isNamedVoter;
    }

    @Override
    public void presented(NodeId peer, long id) {
      presented.put(peer, id);
      clusterId = clusterId == 0 ? id : clusterId;
    }

    @Override
    public void namedBy(NodeId peer) {
      namedBy.add(peer);
    }

    @Override
    public void confirmed(NodeId peer) {
      events.add("confirmed by " + peer);
    }

    @Override
    public void rejected(NodeId peer, String detail) {
      events.add("rejected by " + peer);
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      return true;
    }

    @Override
    public void connected(NodeId peer) {}

    @Override
    public void disconnected(NodeId peer, String reason) {}

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.ofNullable(notes.get(peer));
    }

    @Override
    public void put(KnownPeer recorded, Runnable whenDurable) {
      notes.put(recorded.node(), recorded);
      unsynced.add(whenDurable);
    }

    @Override
    public boolean isAdmitted() {
      return true;
    }

    @Override
    public void admit(Runnable whenDurable) {}

    @Override
    public boolean isRejected() {
      return isRejected;
    }

    @Override
    public void reject() {
      isRejected = true;
    }
  }

  private static final class End implements Meeting.Connection {
    final Node node;
    final Queue<byte[]> sent = new ArrayDeque<>();
    Meeting meeting;
    Optional<String> doubt = Optional.empty();
    String problem = "";

    End(Node node) {
      this.node = node;
    }

    void sendTo(End other) {
      while (!sent.isEmpty()) {
        other.meeting.receive(Greeting.fromBytes(sent.remove()));
      }
    }

    @Override
    public void send(Greeting greeting) {
      sent.add(greeting.toBytes());
    }

    @Override
    public void open(NodeId peer, String address) {
      node.events.add("open to " + peer + " at " + address);
    }

    @Override
    public void close(ConnectionProblem found) {
      problem = found.describe("the peer");
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public Optional<String> authenticate(NodeId claimed) {
      return doubt;
    }
  }

  private void dial(Node node) {
    caller = new End(two);
    called = new End(node);
    caller.meeting = two.start().call(node.self.node(), caller);
    called.meeting = node.start().answer(called);
    caller.meeting.begin();
    called.meeting.begin();
  }

  /** Runs a handshake to its end, and returns why the called node has refused, if it has. */
  private String meet(Node node) {
    dial(node);
    caller.sendTo(called);
    node.sync();
    called.sendTo(caller);
    two.sync();
    return called.problem;
  }

  private Node joiner(int id) {
    Node joiner = new Node(id);
    joiner.firstMembers = new TreeSet<>();
    two.directories = new VoterDirectories(new TreeMap<>(Map.of(ONE, 11L, THREE, 33L)));
    return joiner;
  }

  /** Rule N2. */
  @Test
  void opensEachSideOnlyWhenItHasStoredTheOther() {
    dial(one);
    caller.sendTo(called);
    assertThat(called.sent).isEmpty();
    assertThat(one.events).isEmpty();

    one.sync();
    called.sendTo(caller);
    assertThat(one.events).containsExactly("open to 2 at host:2");
    assertThat(two.events).isEmpty();

    two.sync();
    assertThat(two.events).containsExactly("confirmed by 1", "open to 1 at host:1");
  }

  @Test
  void staysClosedIfItEndsWhileThePeerIsStored() {
    dial(one);
    byte[] first = caller.sent.remove();

    called.meeting.receive(Greeting.fromBytes(first));
    called.meeting.receive(Greeting.fromBytes(first));
    one.sync();

    assertThat(called.problem).contains("twice");
    assertThat(one.events).isEmpty();
    assertThat(called.sent).isEmpty();
  }

  @Test
  void tellsACopyThatItIsRejected() {
    one.hasMet(TWO, 22, 7);

    assertThat(meet(one)).startsWith("this node refuses the peer");

    assertThat(caller.problem).startsWith("the peer runs, but refuses this node");
    assertThat(two.events).containsExactly("rejected by 1");
    assertThat(two.isRejected).isTrue();
  }

  /** Rule N10. */
  @Test
  void letsANamedVoterWaitForAPeerThatLags() {
    one.hasMet(TWO, 99, 1);
    two.isNamedVoter = true;

    meet(one);

    assertThat(caller.problem).contains("until it has caught up");
    assertThat(two.events).isEmpty();
  }

  @Test
  void refusesWhomTheTransportCannotAuthenticate() {
    dial(one);
    called.doubt = Optional.of("no\ncertificate");

    caller.sendTo(called);
    called.sendTo(caller);

    assertThat(caller.problem).endsWith("no?certificate");
    assertThat(one.notes).isEmpty();
  }

  /** Rule N12. A joining node names the nodes that it has met, whatever their cluster is. */
  @Test
  void reportsOnlyAPeerThatNamesBothDirectories() {
    two.directories = new VoterDirectories(new TreeMap<>(Map.of(ONE, 11L)));
    meet(one);
    two.directories = new VoterDirectories(new TreeMap<>(Map.of(TWO, 22L)));
    meet(one);
    assertThat(one.namedBy).isEmpty();

    two.directories = new VoterDirectories(new TreeMap<>(Map.of(ONE, 11L, TWO, 22L)));
    meet(one);

    assertThat(one.namedBy).containsExactly(TWO);
  }

  /** Rule N8. */
  @Test
  void storesHowFarTheLogOfAPeerReaches() {
    meet(one);
    two.position = new LogPosition(new Ballot(3, ONE), 42);

    caller.meeting.keepAlive();
    caller.sendTo(called);

    assertThat(one.of(TWO).orElseThrow().reached()).isEqualTo(two.position);
  }

  /** Rule N11. */
  @Test
  void anIdThatAPeerGetsAfterTheHandshakeCountsOnlyIfItIsThatOfThisNode() {
    meet(one);
    one.clusterId = 7;

    for (long own : new long[] {0, 8, 7}) {
      two.clusterId = own;
      called.meeting.keepAlive();
      called.sendTo(caller);

      assertThat(two.clusterId).isEqualTo(own);
      assertThat(two.presented).containsEntry(ONE, own == 7 ? 7L : 0L);
    }
  }

  /** Rule M11. */
  @Test
  void closesWhenTheClusterOutgrowsThePeer() {
    meet(one);
    called.meeting.recheck();
    assertThat(called.problem).isEmpty();

    one.used = new Versions(5, 2);
    called.meeting.recheck();

    assertThat(called.problem).contains("has been upgraded to version 2");
  }

  /** Rule N11. */
  @Test
  void givesAJoiningNodeTheFirstClusterIdAndRefusesAnother() {
    Node joiner = joiner(4);
    two.clusterId = 71;
    assertThat(meet(joiner)).isEmpty();

    two.clusterId = 72;

    assertThat(meet(joiner)).contains("the ids of their clusters");
  }

  @Test
  void comparesDirectoriesOnlyIfOneOfTheNodesHasNoClusterId() {
    Node joiner = joiner(4);
    joiner.hasMet(ONE, 999, 1);
    assertThat(meet(joiner)).contains("different data directories of node 1");
    joiner.clusterId = 71;
    assertThat(meet(joiner)).contains("different data directories of node 1");

    two.clusterId = 71;
    assertThat(meet(joiner)).isEmpty();
  }

  @Test
  void refusesAPeerThatTakesAJoiningNodeForAFirstMember() {
    assertThat(meet(joiner(3))).contains("was first started as a joining node");
    assertThat(meet(joiner(4))).isEmpty();
  }

  @Test
  void acceptsItsClusterAfterItHasMetAMemberWithALostDisk() {
    Node joiner = joiner(4);
    joiner.hasMet(ONE, 99, 1);
    joiner.hasMet(THREE, 33, 1);

    assertThat(meet(joiner)).isEmpty();
  }

  /** Nodes of different releases exchange these bytes. */
  @Test
  void keepsTheBytesOfItsGreetings() {
    two.directories = new VoterDirectories(new TreeMap<>(Map.of(ONE, 11L)));
    two.clusterId = 71;
    two.position = new LogPosition(new Ballot(3, ONE), 42);
    meet(one);
    caller.meeting.keepAlive();
    byte[] reached = caller.sent.remove();
    dial(one);
    Greeting refusal = Greetings.of(new Statement.Refused(RefusalReason.OWN_ID, "no"));

    assertThat(caller.sent.remove())
        .isEqualTo(
            bytes(
                "4d504772 01 0006 6f7264657273 00000002 00000001 0000000000000016",
                "0000000000000001 0001 0000000000000002",
                "0000000000000000 00000000 0000000000000000 000000000000000b",
                "0003 00000001 00000002 00000003 0001 00000001 000000000000000b",
                "0000000000000047 00000005 00000001 0006 686f73743a32"));
    assertThat(refusal.toBytes()).isEqualTo(bytes("4d504772 02 0006 4f574e5f4944 0002 6e6f"));
    String withoutId = "4d504772 03 0000000000000003 00000001 000000000000002a";
    assertThat(reached).isEqualTo(bytes(withoutId, "0000000000000047"));
    assertThat(Greetings.read(Greeting.fromBytes(bytes(withoutId))))
        .contains(new Statement.Reached(two.position, 0));
  }

  private static byte[] bytes(String... hex) {
    return HexFormat.of().parseHex(String.join("", hex).replace(" ", ""));
  }

  @Test
  void skipsTheFieldsAndKindsOfALaterRelease() {
    dial(one);
    byte[] first = caller.sent.remove();

    called.meeting.receive(Greeting.fromBytes(Arrays.copyOf(first, first.length + 9)));
    one.sync();
    called.meeting.receive(Greeting.fromBytes(bytes("4d504772 7f 0102")));

    assertThat(one.events).hasSize(1);
    assertThat(called.problem).isEmpty();
  }

  @Test
  void closesOnEveryPartOfAGreeting() {
    dial(one);
    byte[] first = caller.sent.remove();

    for (int length = 0; length < first.length; length++) {
      dial(one);
      called.meeting.receive(Greeting.fromBytes(Arrays.copyOf(first, length)));

      assertThat(called.problem).contains("no greeting", "check");
    }
    assertThat(one.notes).isEmpty();
  }
}
