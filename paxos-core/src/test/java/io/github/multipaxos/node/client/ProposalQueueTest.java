package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.Pages;
import io.github.multipaxos.protocol.step.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProposalQueueTest {
  private static final NodeId SELF = NodeId.of(1);

  private final AtomicInteger wakeups = new AtomicInteger();
  private final Inbox inbox = new Inbox(1, () -> {}, wakeups::incrementAndGet);
  private final UserCode userCode = new UserCode(new Pages().settings("1=a:1"));
  private final PendingOperations<PendingOperation<String>> pending =
      new PendingOperations<>(new OperationLimiter(1, 1, Duration.ZERO));
  private final ProposalQueue<String> queue =
      new ProposalQueue<>(
          new Identity(new ClusterId("c"), SELF, 1, Boots.latest(1, 7)),
          Command.bytes(3, 3),
          pending,
          inbox);

  /** The size of the operation repeats the payload, so that the two can be matched. */
  private void add(int payload, long deadlineTick) {
    PendingOperation<String> operation =
        new PendingOperation<>(payload, 0, Duration.ZERO, userCode, (began, failure) -> {});
    queue.add(operation, new byte[] {(byte) payload}, deadlineTick);
  }

  private List<CommandList> take() {
    List<Event> events = new ArrayList<>();
    inbox.drainTo(SELF, events);
    return events.stream().map(event -> ((Event.Proposed) event).commands()).toList();
  }

  @Test
  void endsARunWhenItIsFullOrTakenOrTheDeadlineChanges() {
    IntStream.range(0, 4).forEach(payload -> add(payload, 10));
    add(4, 11);
    assertThat(take()).extracting(List::size).containsExactly(3, 1, 1);

    add(5, 11);

    assertThat(take()).extracting(list -> list.get(0).id().sequence()).containsExactly(6L);
    assertThat(wakeups).hasValue(4);
  }

  @Test
  void rejectsOnlyWhatNoStepHasTaken() {
    add(0, 10);
    take();
    add(1, 10);
    inbox.put(new Event.Admitted());
    add(2, 11);
    add(3, 11);

    queue.rejectWaiting(() -> new RejectedException(ErrorCodes.STOPPED, "stopped"));

    assertThat(inbox.isEmpty()).isTrue();
    assertThat(pending.take(1)).isNotNull();
    assertThat(pending.isEmpty()).isTrue();
  }

  @Test
  void passesEachCommandOfManyThreadsOnceAndInOrder() {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      int payload = i;
      threads.add(new Thread(() -> IntStream.range(0, 10_000).forEach(n -> add(payload, 10))));
    }
    threads.forEach(Thread::start);

    long taken = 0;
    while (threads.stream().anyMatch(Thread::isAlive) || !inbox.isEmpty()) {
      for (Command command : take().stream().flatMap(List::stream).toList()) {
        assertThat(command.id().sequence()).isEqualTo(++taken);
        assertThat(pending.take(taken).bytes()).isEqualTo(command.payload().toArray()[0]);
      }
    }

    assertThat(taken).isEqualTo(40_000);
  }
}
