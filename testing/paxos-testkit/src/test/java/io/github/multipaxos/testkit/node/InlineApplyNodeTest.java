package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.FeedReader;
import io.github.multipaxos.watch.Update;
import io.github.multipaxos.wrapper.QuickRead;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is quick is applied on the protocol thread, and the rest on the apply thread. */
class InlineApplyNodeTest {

  private static final long SLOW_NANOS = 20_000_000;

  private final Watched machine = new Watched();
  private final String name = "inline-" + UUID.randomUUID();

  /** Notes the threads that touch it. It is the node's clock too: only "slow" takes any time. */
  private static final class Watched implements Stateless<String, String>, TimeSource {

    private final Queue<String> threads = new ConcurrentLinkedQueue<>();
    private final Feed<String> feed = Feed.retaining(1 << 20, String::length);
    private final AtomicLong nanos = new AtomicLong();
    private long lastSlot;

    @Override
    public String apply(String command, Moment at) {
      note();
      lastSlot = at.slot();
      feed.publish("key", command);
      nanos.addAndGet(command.equals("slow") ? SLOW_NANOS : 0);
      return command;
    }

    private boolean note() {
      String name = Thread.currentThread().getName();
      return threads.add(name.substring(name.lastIndexOf('-') + 1));
    }

    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  private PaxosNode<String, String> start(boolean isApart) throws IOException {
    PaxosNode.Builder<String, String> builder =
        PaxosNode.builder(machine, Codec.strings())
            .feed(machine.feed)
            .cluster(name)
            .self(1)
            .members("1=memory:1")
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(MemoryNetwork.threaded().newTransport())
            .config(PaxosConfig.builder().applyApart(isApart).build());
    NodeBuilder.of(builder).runOn(machine);
    PaxosNode<String, String> node = builder.start();
    machine.nanos.addAndGet(PaxosConfig.defaults().tick().toNanos()); // it campaigns at a tick
    return node;
  }

  /**
   * An apply thread that is still awake takes the next command too, so each waits for its sleep.
   */
  private void propose(PaxosNode<String, String> node, String command, int times) {
    Thread applying = Threads.named("paxos-" + name + "-1-apply").iterator().next();
    for (int i = 0; i < times; i++) {
      Waiter.POLLING.await("it to sleep", () -> applying.getState() == Thread.State.TIMED_WAITING);
      assertThat(OperationResult.of(node.propose(command)))
          .isEqualTo(new OperationResult.Done(command));
    }
  }

  @Test
  void appliesQuickCommandsOnTheProtocolThread() throws IOException {
    try (PaxosNode<String, String> node = start(false)) {
      propose(node, "quick", 100);

      assertThat(machine.threads).hasSize(100).contains("protocol");
    }
  }

  @Test
  void runsNoQueryOnTheProtocolThread() throws IOException {
    try (PaxosNode<String, String> node = start(false)) {
      for (Consistency level : List.of(Consistency.LINEARIZABLE, Consistency.LEASE)) {
        for (int i = 0; i < 10; i++) {
          propose(node, "quick", 1);
          assertThat(node.read(level, () -> Thread.currentThread().getName()).join())
              .endsWith("-apply");
        }
      }
    }
  }

  @Test
  void runsQuickReadsOnTheProtocolThreadButNoQueryThatFollowsThem() throws IOException {
    QuickRead<String> quick = at -> Thread.currentThread().getName();
    try (PaxosNode<String, String> node = start(false)) {
      for (Consistency level : List.of(Consistency.LINEARIZABLE, Consistency.LEASE)) {
        List<String> threads = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
          propose(node, "quick", 1);
          boolean isOutermost = Wakeups.FOR_REQUESTS.hold();
          var first = node.read(level, quick, Duration.ofMinutes(1));
          var second = node.read(level, () -> Thread.currentThread().getName());
          Wakeups.FOR_REQUESTS.release(isOutermost);

          threads.add(first.join());
          assertThat(second.join()).endsWith("-apply");
        }
        assertThat(threads).anyMatch(it -> it.endsWith("-protocol"));
      }
    }
  }

  @Test
  void leavesASlowStateMachineToTheApplyThread() throws IOException {
    try (PaxosNode<String, String> node = start(false)) {
      propose(node, "slow", 20);

      assertThat(machine.threads).filteredOn("apply"::equals).hasSizeGreaterThanOrEqualTo(19);
    }
  }

  @Test
  void continuesASlotOnTheApplyThreadWithTheEventsOfItsFeed() throws IOException {
    try (PaxosNode<String, String> node = start(false)) {
      propose(node, "quick", 1);
      List<CompletableFuture<String>> results = List.of();
      while (results.isEmpty()) {
        results = proposeInOneSlot(node);
      }
      results.forEach(CompletableFuture::join);
      long slot = node.read(Consistency.LINEARIZABLE, () -> machine.lastSlot).join();

      int applied = machine.threads.size();
      assertThat(List.copyOf(machine.threads).subList(applied - 19, applied)).containsOnly("apply");
      try (FeedReader<String> reader = machine.feed.reader("", slot - 1, () -> {})) {
        assertThat(reader.poll(event -> true))
            .isEqualTo(new Update.Events<>(slot, Collections.nCopies(20, "slow")));
      }
    }
  }

  /** Proposes only if a callback runs on the protocol thread, which cannot step meanwhile. */
  private List<CompletableFuture<String>> proposeInOneSlot(PaxosNode<String, String> node) {
    return node.propose("quick")
        .thenApply(
            any ->
                IntStream.range(0, Thread.currentThread().getName().endsWith("-protocol") ? 20 : 0)
                    .mapToObj(i -> node.urgent().propose("slow"))
                    .toList())
        .join();
  }

  @Test
  void appliesAndReadsApartIfAskedTo() throws IOException {
    try (PaxosNode<String, String> node = start(true)) {
      propose(node, "quick", 20);
      OperationResult.of(node.read(Consistency.LINEARIZABLE, machine::note));

      assertThat(machine.threads).hasSize(21).containsOnly("apply");
    }
  }
}
