package io.github.multipaxos.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four nodes in a row: each has a link with the next one only. */
class RelayTransportTest {

  private static final Members FOUR = Members.parse("1=a:1,2=b:1,3=c:1,4=d:1");
  private static final Message HELLO = new Fetch(1, 1);

  private final Map<Integer, Node> nodes = new HashMap<>();
  private final Set<String> links = new HashSet<>(Set.of("12", "21", "23", "32", "34", "43"));
  private final Deque<Runnable> underway = new ArrayDeque<>();
  private Predicate<Message> isLost = message -> false;
  private int passed;
  private long tick;

  private final TimeSource clock =
      new TimeSource() {
        @Override
        public long nanos() {
          return tick * 20_000_000;
        }

        @Override
        public long wallMillis() {
          return 0;
        }
      };

  /** One node's disk, its network connection, and the messages that it receives. */
  private final class Node implements Transport, PeerMemory, LocalNode {
    private final int id;
    private final Map<NodeId, KnownPeer> met = new HashMap<>();
    private final List<String> heard = new ArrayList<>();
    private List<Runnable> unsynced = new ArrayList<>();
    private boolean isSyncing = true;
    private Receiver receiver;
    private RelayTransport relays;

    Node(int id) {
      this.id = id;
    }

    void start(long boot, long bootId) throws IOException {
      Identity identity =
          new Identity(new ClusterId("c"), NodeId.of(id), 10L + id, Boots.latest(boot, bootId));
      DelayMeter delays = new DelayMeter(identity, PaxosConfig.defaults(), clock);
      relays = new RelayTransport(this, identity, FOUR, this, delays, 2, 10);
      relays.start(identity, FOUR, this, this);
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
      this.receiver = receiver;
    }

    @Override
    public void setMembers(Members members) {}

    @Override
    public void send(NodeId to, Message message) {
      if (links.contains(id + "" + to) && !isLost.test(message)) {
        passed += message instanceof Relayed ? 1 : 0;
        underway.add(() -> nodes.get(to.value()).receiver.receive(NodeId.of(id), message));
      }
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      heard.add(from + " " + message);
      return true;
    }

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.ofNullable(met.get(peer));
    }

    @Override
    public void put(KnownPeer peer, Runnable whenDurable) {
      met.put(peer.node(), peer);
      unsynced.add(whenDurable);
      if (isSyncing) {
        sync();
      }
    }

    void sync() {
      List<Runnable> synced = unsynced;
      unsynced = new ArrayList<>();
      synced.forEach(Runnable::run);
    }

    @Override
    public void flush() {}

    @Override
    public void resume() {}

    @Override
    public void close() {}

    @Override
    public boolean isAdmitted() {
      return true;
    }

    @Override
    public void admit(Runnable whenDurable) {}

    @Override
    public boolean isRejected() {
      return false;
    }

    @Override
    public void reject() {}

    @Override
    public void connected(NodeId peer) {}

    @Override
    public void disconnected(NodeId peer, String reason) {}
  }

  @BeforeEach
  void start() throws IOException {
    for (int id = 1; id <= 4; id++) {
      nodes.put(id, new Node(id));
    }
    for (Node node : nodes.values()) {
      node.start(5, 50);
    }
    pass(20);
  }

  private void pass(int ticks) {
    for (int i = 0; i < ticks; i++) {
      tick++;
      nodes.values().forEach(node -> node.relays.onTick(tick));
      deliver();
    }
  }

  private void deliver() {
    while (!underway.isEmpty()) {
      underway.remove().run();
    }
  }

  private List<String> heardWhenSaid(int from, int to) {
    nodes.get(to).heard.clear();
    passed = 0;
    nodes.get(from).relays.send(NodeId.of(to), HELLO);
    deliver();
    return nodes.get(to).heard;
  }

  /** Rule K2. */
  @Test
  void relaysOverSeveralMembers() {
    assertThat(heardWhenSaid(1, 2)).containsExactly("1 " + HELLO);
    assertThat(passed).isZero();
    assertThat(heardWhenSaid(1, 4)).containsExactly("1 " + HELLO);
    assertThat(passed).isEqualTo(3);
    assertThat(heardWhenSaid(4, 2)).containsExactly("4 " + HELLO);
  }

  /** Rule E11. The messages of its neighbour may be waiting for it. */
  @Test
  void keepsItsRoutesAfterALateStep() {
    nodes.get(1).relays.onTick(tick + 8);

    assertThat(nodes.get(1).relays.unreachable()).isEmpty();
    assertThat(heardWhenSaid(1, 4)).containsExactly("1 " + HELLO);
  }

  /** Rule E11. */
  @Test
  void noticesASilentLinkAlthoughEveryStepIsLate() {
    for (int step = 1; step <= 5; step++) {
      nodes.get(1).relays.onTick(tick + 8L * step);
    }

    assertThat(nodes.get(1).relays.unreachable()).contains(NodeId.of(2));
  }

  @Test
  void returnsToALinkThatWorksAgain() {
    links.addAll(Set.of("14", "41"));
    pass(10);

    assertThat(heardWhenSaid(1, 4)).containsExactly("1 " + HELLO);
    assertThat(passed).isZero();
  }

  /** Rule K2. Node 2 does not know yet that node 3 has lost the link with node 4. */
  @Test
  void dropsMessagesThatWouldLoop() {
    links.removeAll(Set.of("34", "43"));
    pass(6); // node 3 still uses the last report of node 2 about node 4

    assertThat(heardWhenSaid(1, 4)).isEmpty();
    assertThat(passed).isLessThanOrEqualTo(3);
  }

  /** Rule K3. */
  @Test
  void ignoresAProcessUntilItHasDurablyRecordedIt() throws IOException {
    nodes.get(1).isSyncing = false;
    nodes.get(4).start(6, 60);
    pass(20);
    assertThat(heardWhenSaid(4, 1)).isEmpty();

    nodes.get(1).sync();

    assertThat(heardWhenSaid(4, 1)).containsExactly("4 " + HELLO);
  }

  /** Rule K3. A copy of node 2 is running, and node 3 has accepted it. */
  @Test
  void ignoresACopyOfAMemberWithWhichItHasALink() {
    Node one = nodes.get(1);
    NodeId two = NodeId.of(2);
    Identity copy = new Identity(new ClusterId("c"), two, 12, Boots.latest(6, 60));
    one.heard.clear();

    one.receiver.receive(two, new Relayed(two, 60, NodeId.of(1), 1, new Introduction(copy)));
    one.receiver.receive(two, new Relayed(two, 60, NodeId.of(1), 1, HELLO));

    assertThat(one.heard).isEmpty();
    assertThat(one.met.get(two)).isNull();
    assertThat(heardWhenSaid(2, 1)).containsExactly("2 " + HELLO);
  }

  /** Rule K3. */
  @Test
  void ignoresANodeThatHasForgottenItsPromises() throws IOException {
    nodes.get(4).start(4, 40);
    pass(20);

    assertThat(heardWhenSaid(4, 1)).isEmpty();
    assertThat(heardWhenSaid(3, 1)).containsExactly("3 " + HELLO);
  }

  /** Rule K4. Node 2 has no link with node 4, and echoes are not relayed. */
  @Test
  void measuresRoundTripsOnDirectLinksAndHidesEchoesFromTheProtocol() {
    nodes.values().forEach(node -> node.heard.clear());
    pass(20);

    assertThat(nodes.get(2).relays.delays().reading().roundTrips())
        .containsOnlyKeys(NodeId.of(1), NodeId.of(3));
    assertThat(nodes.values()).allSatisfy(node -> assertThat(node.heard).isEmpty());
  }

  /** Rule K4. A wrapper that drops messages by their final receiver lets echoes pass. */
  @Test
  void anEchoKeepsNoLinkAlive() {
    isLost = message -> !(message instanceof Relayed it && it.from().equals(it.to()));
    pass(10);

    assertThat(nodes.get(1).relays.unreachable()).contains(NodeId.of(2));
  }

  @Test
  void ignoresAnExtensionOfAnUnknownKind() {
    Node one = nodes.get(1);
    NodeId two = NodeId.of(2);
    MemberDelay delay = new MemberDelay(4, 5, OptionalLong.of(6), true, Lag.RESTORING);
    Message echo = new Echo(1, 50, OptionalLong.of(3), delay).toMessage(two, 51);
    isLost = message -> message instanceof Relayed;
    one.heard.clear();

    one.receiver.receive(
        two, new Extension(two, 51, 300, Extension.in(echo).orElseThrow().body()).envelope());
    pass(5);

    assertThat(one.heard).isEmpty();
    assertThat(one.relays.delays().reading().members()).doesNotContainValue(delay);

    one.receiver.receive(two, echo);
    pass(5);

    assertThat(one.relays.delays().reading().members()).containsEntry(two, delay);
    assertThat(one.relays.delays().reading().lagOf(two)).isEqualTo(Lag.RESTORING);

    pass(600);

    assertThat(one.relays.delays().reading().lagOf(two)).isEqualTo(Lag.SILENT);
  }
}
