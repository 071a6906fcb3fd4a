package io.github.multipaxos.testkit.simulation.engine;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the delays on a driver's bare transports and logs. */
class DelaysTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);

  private final Driver driver = new Driver();
  private final Delays delays = driver.delays();
  private final List<String> story = new ArrayList<>();

  private void tell(String what) {
    story.add(what + " at " + driver.nanos() / 1_000_000);
  }

  private MemoryLog opened(MemoryLog log, NodeId id, List<Identity> identity) throws IOException {
    identity.add(log.open(new ClusterId("test"), id, Set.of(ONE, TWO), it -> {}, (why, e) -> {}));
    return log;
  }

  /** A node that only sends numbers, and tells what happens to it if it is node 2. */
  private final class End implements LocalNode {
    final Transport transport = driver.newTransport();
    final List<Integer> received = new ArrayList<>();
    final NodeId id;
    boolean hasRoom = true;

    End(NodeId id) throws IOException {
      this.id = id;
      List<Identity> self = new ArrayList<>();
      MemoryLog log = opened(driver.newLog(new MemoryDisk(id.value())), id, self);
      transport.start(self.get(0), DrivenCluster.members(2), log.peers(), this);
    }

    void send(int number) {
      Ballot ballot = new Ballot(number, id);
      transport.send(id.equals(ONE) ? TWO : ONE, new Message.Nack(ballot, ballot));
      transport.flush();
      driver.settle();
    }

    private void note(String what) {
      if (id.equals(TWO)) {
        tell(what);
      }
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      int number = (int) ((Message.Nack) message).promised().counter();
      received.add(number);
      note("message " + number);
      return hasRoom;
    }

    @Override
    public void connected(NodeId peer) {
      note("connected");
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      note("disconnected");
    }

    @Override
    public void gone(NodeId peer) {
      note("gone");
    }
  }

  private List<End> pair() throws IOException {
    List<End> ends = List.of(new End(ONE), new End(TWO));
    driver.settle();
    return ends;
  }

  private void pass(long millis) {
    driver.advance(ofMillis(millis));
  }

  @Test
  void delayMessagesAndEventsAndReportAClosedPeerAsGoneAfterARoundTrip() throws IOException {
    delays.oneWay(1, 2, ofMillis(30)).oneWay(2, 1, ofMillis(5));
    End one = pair().get(0);

    pass(100);
    one.send(1);
    pass(10);
    one.transport.close();
    pass(1000);

    assertThat(story)
        .containsExactly(
            "connected at 30", "message 1 at 130", "disconnected at 140", "gone at 175");
  }

  @Test
  void takeNoTimeAndGiveNoHintUnlessTheyAreSet() throws IOException {
    End one = pair().get(0);

    one.send(1);
    one.transport.close();
    pass(1000);

    assertThat(story).containsExactly("connected at 0", "message 1 at 0", "disconnected at 0");
  }

  @Test
  void letNothingOvertakeWhenTheyShrink() throws IOException {
    End one = pair().get(0);

    delays.roundTrip(1, 2, ofMillis(100));
    one.send(1);
    delays.roundTrip(1, 2, Duration.ZERO);
    one.send(2);
    pass(60);
    one.send(3);

    assertThat(story).endsWith("message 1 at 50", "message 2 at 50", "message 3 at 60");
  }

  @Test
  void keepTheOrderUnderJitterAndLoss() throws IOException {
    List<End> ends = pair();
    delays.jitter(1, 2, ofMillis(20)).loss(1, 2, 0.2);

    for (int i = 1; i <= 200; i++) {
      ends.get(0).send(i);
      pass(1);
    }
    assertThat(ends.get(1).received).hasSizeLessThan(100);
    pass(60_000);

    assertThat(ends.get(1).received).isEqualTo(IntStream.rangeClosed(1, 200).boxed().toList());
  }

  @Test
  void holdWhatArrivesDuringBackPressure() throws IOException {
    List<End> ends = pair();
    delays.roundTrip(1, 2, ofMillis(20));
    ends.get(1).hasRoom = false;

    ends.get(0).send(1);
    ends.get(0).send(2);
    pass(50);
    ends.get(1).hasRoom = true;
    ends.get(1).transport.resume();
    pass(50);

    assertThat(story).endsWith("message 1 at 10", "message 2 at 50");
  }

  @Test
  void deliverNothingToAClosedTransport() throws IOException {
    List<End> ends = pair();
    delays.roundTrip(1, 2, ofMillis(20));

    ends.get(0).send(1);
    ends.get(1).transport.close();
    pass(50);

    assertThat(story).containsExactly("connected at 0");
  }

  private List<Long> draws(int count) {
    return Stream.generate(() -> delays.drawLinkNanos(ONE, TWO) / 1_000_000).limit(count).toList();
  }

  @Test
  void doubleTheRetransmissionTimeoutWithEachLoss() {
    delays.roundTrip(1, 2, ofMillis(20)).loss(1, 2, 0.25);

    Map<Long, Long> counts =
        draws(4000).stream().collect(Collectors.groupingBy(it -> it, Collectors.counting()));

    assertThat(counts.keySet().stream().sorted()).startsWith(10L, 230L, 670L, 1550L);
    assertThat(counts.get(10L)).isBetween(2900L, 3100L);
    assertThat(delays.drawLinkNanos(TWO, ONE)).isEqualTo(10_000_000);
    assertThatIllegalArgumentException().isThrownBy(() -> delays.loss(1, 2, 1));
  }

  @Test
  void drawTheSameJitterFromTheSameSeed() {
    delays.oneWay(1, 2, ofMillis(10)).jitter(1, 2, ofMillis(5)).seed(7);
    List<Long> first = draws(100);

    assertThat(first).containsOnly(10L, 11L, 12L, 13L, 14L);
    delays.seed(7);
    assertThat(draws(100)).isEqualTo(first);
    delays.seed(8);
    assertThat(draws(100)).isNotEqualTo(first);
  }

  private void append(MemoryLog log, int round) {
    log.append(List.of(new LogRecord.Promised(new Ballot(round, ONE))), () -> tell("" + round));
  }

  @Test
  void syncAllThatWasWrittenBeforeASyncBeganAndReportItsTime() throws IOException {
    MemoryDisk disk = new MemoryDisk(1);
    MemoryLog log = opened(driver.newLog(1, disk), ONE, new ArrayList<>());
    log.reportSyncs(
        new DurableLog.SyncListener() {
          @Override
          public void syncBegins() {
            tell("begin");
          }

          @Override
          public void syncEnds(long bytes) {
            tell("end");
          }
        });
    delays.sync(1, ofMillis(10));

    append(log, 1);
    pass(4);
    append(log, 2);
    pass(4);
    append(log, 3);
    assertThat(disk.unsyncedRecords()).isEqualTo(3);
    pass(50);
    log.append(List.of(), () -> tell("nothing"));
    pass(50);

    assertThat(String.join(", ", story))
        .isEqualTo(
            "begin at 0, end at 10, 1 at 10, begin at 10, end at 20, 2 at 20, 3 at 20,"
                + " nothing at 58");
  }
}
