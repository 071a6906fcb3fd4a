package io.github.multipaxos.testkit.simulation.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Links;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamNetworkTest {
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final Members MEMBERS = Members.parse("1=a:1,2=b:2");
  private static final long SECOND = 1_000_000_000;

  private final Timeline timeline = new Timeline();
  private final RandomSource random = new RandomSource(5);
  private final TestLinks links = new TestLinks();
  private final StreamNetwork network = new StreamNetwork(timeline, random, links);

  /** Links as the test wants them. */
  private final class TestLinks implements Links {
    private boolean isCut;
    private double corruption;
    private double loss;

    @Override
    public boolean isCut(NodeId from, NodeId to) {
      return isCut;
    }

    @Override
    public long transmitNanos(NodeId from, NodeId to, long bytes) {
      return 0;
    }

    @Override
    public long delayNanos(NodeId from, NodeId to) {
      return random.tailed(100_000, 1_000_000);
    }

    @Override
    public boolean isLost(NodeId from, NodeId to) {
      return random.chance(loss);
    }

    @Override
    public boolean isRepeated(NodeId from, NodeId to) {
      return false;
    }

    @Override
    public boolean isCorrupted(NodeId from, NodeId to) {
      return random.chance(corruption);
    }
  }

  /** What arrives at a node. */
  private static final class RecordingReceiver implements LocalNode {
    private final List<Message> received = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private boolean hasRoom = true;

    @Override
    public boolean receive(NodeId from, Message message) {
      received.add(message);
      return hasRoom;
    }

    @Override
    public void connected(NodeId peer) {
      events.add("connected");
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      events.add("disconnected");
    }

    @Override
    public void rejected(NodeId peer, String sentence) {
      events.add("rejected");
    }
  }

  private Transport start(NodeId node, RecordingReceiver receiver, long incarnation, long boot)
      throws Exception {
    Transport transport = network.transport(node);
    Boots boots = Boots.latest(boot, random.nextLong());
    Identity self = new Identity(new ClusterId("test"), node, incarnation, boots);
    transport.start(self, MEMBERS, new MemoryPeers(), receiver);
    return transport;
  }

  private void pass(long nanos) {
    long end = timeline.nanos() + nanos;
    while (timeline.runNext(end)) {
      continue;
    }
  }

  private static Message message(int number) {
    return new Message.Nack(new Ballot(number, ONE), new Ballot(number, TWO));
  }

  @Test
  void carriesMessagesInOrder() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    Transport one = start(ONE, new RecordingReceiver(), 1, 1);
    start(TWO, receiver, 2, 1);
    pass(SECOND);

    List<Message> sent = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      sent.add(message(i));
      one.send(TWO, message(i));
      pass(random.below(2_000_000L));
    }
    pass(SECOND);

    assertThat(receiver.received).isEqualTo(sent);
    assertThat(receiver.events).containsExactly("connected");
  }

  @Test
  void neverDeliversWhatWasNotSaid() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    Transport one = start(ONE, new RecordingReceiver(), 1, 1);
    start(TWO, receiver, 2, 1);
    links.corruption = 0.05;
    links.loss = 0.1;

    List<Message> sent = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      sent.add(message(i));
      one.send(TWO, message(i));
      pass(20_000_000);
    }

    assertThat(sent).containsSubsequence(receiver.received.toArray(Message[]::new));
    assertThat(receiver.received).hasSizeGreaterThan(500);
    assertThat(network.malformed()).isPositive();
    assertThat(receiver.events).contains("disconnected");
    for (int i = 0; i < receiver.events.size(); i++) {
      assertThat(receiver.events.get(i)).isEqualTo(i % 2 == 0 ? "connected" : "disconnected");
    }
  }

  @Test
  void saysSoWhenNothingGetsThroughForLong() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    start(ONE, new RecordingReceiver(), 1, 1);
    start(TWO, receiver, 2, 1);
    pass(SECOND);
    links.isCut = true;

    pass(5 * SECOND);
    links.isCut = false;
    pass(2 * SECOND);

    assertThat(receiver.events).containsExactly("connected", "disconnected", "connected");
  }

  @Test
  void connectsAgainWithAProcessThatWasRestarted() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    Transport one = start(ONE, receiver, 1, 1);
    start(TWO, new RecordingReceiver(), 2, 1);
    pass(SECOND);

    network.kill(TWO);
    RecordingReceiver again = new RecordingReceiver();
    start(TWO, again, 2, 2);
    pass(5 * SECOND);
    one.send(TWO, message(1));
    pass(SECOND);

    assertThat(again.received).containsExactly(message(1));
    assertThat(receiver.events).containsExactly("connected", "disconnected", "connected");
  }

  @Test
  void refusesADirectoryThatIsNotTheOneMetBefore() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    start(ONE, receiver, 1, 1);
    start(TWO, new RecordingReceiver(), 2, 1);
    pass(SECOND);

    network.kill(TWO);
    start(TWO, new RecordingReceiver(), 3, 1);
    pass(20 * SECOND);

    assertThat(receiver.events).containsExactly("connected", "disconnected");
    assertThat(network.refused()).containsKey(RefusalReason.OTHER_INCARNATION);
  }

  @Test
  void deliversNothingWhileThereIsNoRoom() throws Exception {
    RecordingReceiver receiver = new RecordingReceiver();
    receiver.hasRoom = false;
    Transport one = start(ONE, new RecordingReceiver(), 1, 1);
    Transport two = start(TWO, receiver, 2, 1);
    pass(SECOND);

    for (int i = 0; i < 100; i++) {
      one.send(TWO, message(i));
      pass(10_000_000);
    }
    assertThat(receiver.received).hasSizeLessThan(10);
    receiver.hasRoom = true;
    two.resume();
    pass(SECOND);

    assertThat(receiver.received).hasSize(100);
  }
}
