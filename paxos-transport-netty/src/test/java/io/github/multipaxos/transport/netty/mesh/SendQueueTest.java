package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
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
    queue.open();

    sent.forEach(queue::offer);

    List<SharedFrame> taken = new ArrayList<>();
    for (SharedFrame next = queue.poll(); next != null; next = queue.poll()) {
      taken.add(next);
    }
    assertThat(taken).isEqualTo(sent);
  }

  @Test
  void takesNothingForAPeerThatIsNotThere() {
    assertThat(queue.offer(small(1))).isFalse();

    queue.open();
    queue.offer(small(2));
    queue.close();

    assertThat(queue.offer(small(3))).isFalse();
    assertThat(queue.poll()).isNull();
    assertThat(queue.dropped()).isZero();
  }

  @Test
  void neverHoldsMoreThanItsBudget() {
    queue.open();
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
    queue.open();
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
    queue.open();

    assertThat(queue.offer(bulk(3 << 20))).isTrue();
    assertThat(queue.offer(bulk(1000))).isFalse();
    queue.poll();
    assertThat(queue.offer(bulk(1000))).isTrue();
  }

  @Test
  void countsDropsSinceTheyWereLastAskedFor() {
    queue.open();
    queue.offer(bulk(3 << 20));
    queue.offer(bulk(1000));
    queue.offer(bulk(1000));

    assertThat(queue.takeDropped()).isEqualTo(2);
    assertThat(queue.takeDropped()).isZero();
    assertThat(queue.dropped()).isEqualTo(2);
  }
}
