package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.BuilderAccess;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What is quick is applied on the protocol thread, and the rest on the apply thread. */
class InlineApplyNodeTest {

  private static final long SLOW_NANOS = 20_000_000;

  private final Watched machine = new Watched();
  private final String name = "inline-" + UUID.randomUUID();

  /** Notes the threads that touch it. It is the node's clock too: only "slow" takes any time. */
  private static final class Watched implements Stateless<String, String>, TimeSource {

    private final Queue<String> threads = new ConcurrentLinkedQueue<>();
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public String apply(String command, Moment at) {
      note();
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
            .cluster(name)
            .self(1)
            .members("1=memory:1")
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(MemoryNetwork.threaded().newTransport())
            .config(PaxosConfig.builder().applyApart(isApart).build());
    BuilderAccess.setTime(builder, machine);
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
  void leavesASlowStateMachineToTheApplyThread() throws IOException {
    try (PaxosNode<String, String> node = start(false)) {
      propose(node, "slow", 20);

      assertThat(machine.threads).filteredOn("apply"::equals).hasSizeGreaterThanOrEqualTo(19);
    }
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
