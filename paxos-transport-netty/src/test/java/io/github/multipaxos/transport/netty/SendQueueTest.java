package io.github.multipaxos.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendQueueTest {

  private static final long MAX_BYTES = 1 << 20;

  private final SendQueue queue = new SendQueue(MAX_BYTES);

  private static SharedFrame small(long ask) {
    return new SharedFrame(new ReadIndexRequest(1, ask));
  }

  private static SharedFrame bulk(int bytes) {
    Command command =
        new Command(new CommandId(NodeId.of(1), 1, 1), Bytes.wrap(new byte[bytes - 128]));
    return new SharedFrame(new Forward(Ballot.NONE, List.of(command)));
  }

  @Test
  void keepsTheOrder() {
    List<SharedFrame> sent = List.of(small(1), bulk(5000), small(2));
    queue.open(ProtocolVersion.NEWEST);

    sent.forEach(queue::offer);

    List<SharedFrame> taken = new ArrayList<>();
    for (SharedFrame next = queue.poll(); next != null; next = queue.poll()) {
      taken.add(next);
    }
    assertThat(taken).isEqualTo(sent);
  }

  @Test
  void takesOnlyWhatThePeerUnderstands() {
    Versions versions = new Versions(2, 1);
    ClusterConfiguration upgraded = ClusterConfiguration.first(List.of(NodeId.of(1)));
    Decree sign = new Decree.StopSign(upgraded.upgraded(versions), NodeId.of(1));
    List<Message> later =
        List.of(
            new SupportedVersions(Ballot.NONE, 1, versions),
            new Message.Accept(Ballot.NONE, 7, sign, 6),
            new Relayed(
                NodeId.of(1), 1, NodeId.of(2), 1, new Message.Accept(Ballot.NONE, 7, sign, 6)),
            new Decrees(7, List.of(Decree.Noop.INSTANCE, sign), 8),
            new MembershipRequest(Ballot.NONE, upgraded.upgraded(versions)));

    queue.open(1);
    assertThat(later).noneMatch(message -> queue.offer(new SharedFrame(message)));
    assertThat(queue.offer(small(1))).isTrue();
    queue.close();

    queue.open(2);
    assertThat(later).allMatch(message -> queue.offer(new SharedFrame(message)));
  }

  @Test
  void takesNothingForAPeerThatIsNotThere() {
    assertThat(queue.offer(small(1))).isFalse();

    queue.open(ProtocolVersion.NEWEST);
    queue.offer(small(2));
    queue.close();

    assertThat(queue.offer(small(3))).isFalse();
    assertThat(queue.poll()).isNull();
    assertThat(queue.dropped()).isZero();
  }

  @Test
  void neverHoldsMoreThanItsBudget() {
    queue.open(ProtocolVersion.NEWEST);
    long queuedBytes = 0;

    for (int i = 0; i < 50_000; i++) {
      SharedFrame message = i % 2 == 0 ? bulk(1000) : small(i);
      queuedBytes += queue.offer(message) ? message.bytes() : 0;
    }

    assertThat(queuedBytes).isBetween(MAX_BYTES - 1000, MAX_BYTES);

    assertThat(queue.dropped()).isPositive();
  }

  @Test
  void keepsRoomForSmallMessagesBehindABacklog() {
    queue.open(ProtocolVersion.NEWEST);
    long queuedBytes = 0;
    for (SharedFrame next = bulk(1000); queue.offer(next); next = bulk(1000)) {
      queuedBytes += next.bytes();
    }

    assertThat(queuedBytes).isBetween(MAX_BYTES * 3 / 4 - 2000, MAX_BYTES * 3 / 4);
    assertThat(queue.offer(small(1))).isTrue();
    assertThat(queue.offer(bulk(1000))).isFalse();
  }

  @Test
  void takesOneMessageHoweverLarge() {
    queue.open(ProtocolVersion.NEWEST);

    assertThat(queue.offer(bulk(3 << 20))).isTrue();
    assertThat(queue.offer(bulk(1000))).isFalse();
    queue.poll();
    assertThat(queue.offer(bulk(1000))).isTrue();
  }

  @Test
  void countsDropsSinceTheyWereLastAskedFor() {
    queue.open(ProtocolVersion.NEWEST);
    queue.offer(bulk(3 << 20));
    queue.offer(bulk(1000));
    queue.offer(bulk(1000));

    assertThat(queue.takeDropped()).isEqualTo(2);
    assertThat(queue.takeDropped()).isZero();
    assertThat(queue.dropped()).isEqualTo(2);
  }

  @Test
  void reportsADecreeThatThePeerCannotDecode() {
    ClusterConfiguration upgraded =
        ClusterConfiguration.first(List.of(NodeId.of(1))).upgraded(new Versions(2, 1));
    Decree sign = new Decree.StopSign(upgraded, NodeId.of(1));
    queue.open(ProtocolVersion.OLDEST);

    assertThat(queue.offer(new SharedFrame(new Message.Accept(Ballot.NONE, 1, sign, 0)))).isFalse();

    assertThat(queue.takeDroppedNewerDecree()).isTrue();
    assertThat(queue.takeDroppedNewerDecree()).isFalse();
  }
}
