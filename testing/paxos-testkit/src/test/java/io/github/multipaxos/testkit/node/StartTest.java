package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Successful and failed starts of a node, and the status that it reports. */
@Isolated // looks for new threads in the whole process
class StartTest {

  private final MemoryDisk disk = new MemoryDisk();
  private final MemoryNetwork network = MemoryNetwork.threaded();

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private PaxosNode.Builder<Long, Long> complete() {
    return complete(new Echo());
  }

  private PaxosNode.Builder<Long, Long> complete(StateMachine<Long, Long> machine) {
    return PaxosNode.builder(machine, Codec.longs())
        .self(1)
        .members("1=memory:1")
        .log(MemoryLog.threaded(disk))
        .transport(network.newTransport());
  }

  @Test
  void startsWithTheDefaultsAndATextOfMembers() throws IOException {
    try (PaxosNode<Long, Long> node = complete().start()) {
      OperationResult answer = OperationResult.of(node.propose(42L));

      assertThat(answer).isEqualTo(new OperationResult.Done(42L));
      assertThat(node.details().identity().cluster()).isEqualTo(new ClusterId("default"));
    }
  }

  @Test
  void saysWhatIsMissing() {
    PaxosNode.Builder<Long, Long> empty = PaxosNode.builder(new Echo(), Codec.longs());

    assertThatThrownBy(empty::start)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("self");
    assertThatThrownBy(() -> complete().self(2).start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("node 2 is not among the members");
    assertThatThrownBy(() -> complete().joinsAs(4, "host-d")).hasMessageContaining("host:port");
    assertThat(disk.boot()).isZero();
  }

  @Test
  void namesTheSettingThatIsMissing() {
    PaxosNode.Builder<Long, Long> builder = PaxosNode.builder(new Echo(), Codec.longs());

    assertThatThrownBy(() -> builder.settings(Settings.of(Map.of())).start())
        .hasMessageContaining("needs the setting id,");
    assertThatThrownBy(() -> builder.settings(Settings.of(Map.of("id", 1))).start())
        .hasMessageContaining("needs the setting members");
  }

  @Test
  void refusesNullWhereItIsGiven() {
    assertThatThrownBy(() -> PaxosNode.builder(null, Codec.longs()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a state machine");
    assertThatThrownBy(() -> PaxosNode.builder(new Echo(), null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a codec");
    assertThatThrownBy(() -> complete().members((String) null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("members(…)");
    assertThatThrownBy(() -> complete().config(null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("config(…)");
    assertThatThrownBy(() -> complete().listener(null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("listener(…)");
  }

  @Test
  void leavesNothingRunningWhenItsLogIsInUse() throws IOException {
    try (PaxosNode<Long, Long> node = complete().start()) {
      Set<Thread> before = Threads.named("paxos-");

      assertThatThrownBy(() -> complete().start())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("in use");

      assertThat(Threads.named("paxos-")).isSubsetOf(before);
      assertThat(OperationResult.of(node.propose(1L)).isDone()).isTrue();
    }
  }

  @Test
  void leavesNothingRunningWhenItCannotListen() throws IOException {
    MemoryDisk other = new MemoryDisk();
    try (PaxosNode<Long, Long> node = complete().start()) {
      Set<Thread> before = Threads.named("paxos-");

      assertThatThrownBy(() -> complete().log(MemoryLog.threaded(other)).start())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("on the memory network already");

      assertThat(Threads.named("paxos-")).isSubsetOf(before);
      assertThat(OperationResult.of(node.propose(1L)).isDone()).isTrue();
    }
    complete().log(MemoryLog.threaded(other)).start().close();
  }

  @Test
  void leavesNoThreadBehindAndLetsGoOfLogAndTransport() throws InterruptedException {
    Set<Thread> before = Threads.named("paxos-");
    try (Cluster<Journal> cluster = THREADS.steady(3).startLed()) {
      Journals.stabilize(cluster);

      cluster.running().forEach(TestMember::close);

      for (Thread thread : Threads.named("paxos-")) {
        if (!before.contains(thread)) {
          thread.join(1000); // an executor has terminated a moment before its last thread ends
          assertThat(thread.isAlive()).as("%s is alive", thread).isFalse();
        }
      }
      cluster.startLed(); // on the same disks and under the same names
      assertThat(cluster.testMember(1).node().details().identity().boot()).isEqualTo(2);
    }
  }

  @Test
  void leavesTheTransportOfAnotherNodeOpen() throws IOException {
    Transport shared = NettyTransport.create();
    String members = Loopback.members(1).toString();
    try (PaxosNode<Long, Long> node = complete().members(members).transport(shared).start()) {
      MemoryDisk other = new MemoryDisk();

      assertThatThrownBy(
              () ->
                  complete()
                      .members(members)
                      .log(MemoryLog.threaded(other))
                      .transport(shared)
                      .start())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("create another");

      assertThat(OperationResult.of(node.propose(1L)).isDone()).isTrue();
    }
  }

  @Test
  void saysThatTheCodecAndNotTheStateMachineFailed() throws Exception {
    Codec<Long> codec =
        Codec.of(
            Codec.longs()::encode,
            bytes -> {
              throw new IllegalArgumentException("unknown version");
            });
    try (PaxosNode<Long, Long> node =
        PaxosNode.builder(new Echo(), codec)
            .self(1)
            .members("1=memory:1")
            .log(MemoryLog.threaded(disk))
            .transport(network.newTransport())
            .start()) {
      OperationResult.of(node.propose(1L));

      assertThat(node.awaitStop().orElseThrow())
          .contains("the codec could not decode the command at slot")
          .contains("unknown version");
    }
  }

  @Test
  void refusesAStateMachineThatHoldsTheStateOfAnotherNode() throws IOException {
    Echo echo = new Echo();
    complete(echo).start().close();

    assertThatThrownBy(() -> complete(echo).start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(Echo.class.getName())
        .hasMessageContaining("create a new state machine object for each start");
    assertThat(disk.boot()).isEqualTo(1);
  }

  @Test
  void refusesItInAnotherDecoratorToo() throws IOException {
    Echo echo = new Echo();
    complete(echo).start().close();
    SessionMachine<Long, Long> sessions =
        new SessionMachine<>(echo, Codec.longs(), SessionLimits.defaults());

    assertThatThrownBy(
            () ->
                PaxosNode.builder(sessions, SessionCommand.codec(Codec.longs()))
                    .self(1)
                    .members("1=memory:1")
                    .log(MemoryLog.threaded(disk))
                    .transport(network.newTransport())
                    .start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(Echo.class.getName());
  }

  @Test
  void startsWithAStateMachineWhoseFirstStartFailedBeforeItWasTouched() throws IOException {
    Echo echo = new Echo();
    try (PaxosNode<Long, Long> other = complete().start()) {
      assertThatThrownBy(() -> complete(echo).start()).isInstanceOf(IOException.class);
      assertThat(other.details().failure()).isEmpty();
    }

    try (PaxosNode<Long, Long> node = complete(echo).start()) {
      assertThat(OperationResult.of(node.propose(1L)).isDone()).isTrue();
    }
  }

  @Test
  void saysWhomItsFirstStartWaitsFor() throws IOException {
    MemoryDisk second = new MemoryDisk();
    String members = "1=memory:1,2=memory:2,3=memory:3";
    Duration timeout = Duration.ofMillis(50);
    try (PaxosNode<Long, Long> one = complete().members(members).start();
        PaxosNode<Long, Long> two =
            complete().self(2).members(members).log(MemoryLog.threaded(second)).start()) {
      while (!one.details().awaited().equals(Set.of(NodeId.of(3)))) {
        OperationResult.of(two.read(Consistency.LOCAL, () -> 0));
      }

      assertThatThrownBy(() -> one.propose(1L, timeout).join())
          .hasMessageContaining("start the missing members")
          .hasMessageContaining("[3]");
      assertThatThrownBy(() -> one.read(Consistency.LINEARIZABLE, at -> 0, timeout).join())
          .hasMessageContaining("start the missing members")
          .hasMessageContaining("[3]");
    }
  }

  @Test
  void tellsItsStatus() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      Journals.stabilize(cluster);
      long slot = cluster.testMember(1).machine().entries().get(0).at().slot();

      for (TestMember<Journal> testMember : List.of(cluster.testMember(2), cluster.testMember(3))) {
        OperationResult.of(testMember.read(it -> it));
        NodeStatus status = NodeHandle.of(testMember.node()).status();
        assertThat(status.identity().node()).isEqualTo(testMember.id());
        assertThat(status.identity().cluster()).isEqualTo(new ClusterId(cluster.name()));
        assertThat(status.identity().boot()).isEqualTo(1);
        assertThat(status.role()).isEqualTo(testMember.leads() ? Role.LEADER : Role.FOLLOWER);
        assertThat(status.leader()).contains(NodeId.of(Cluster.LEADER));
        assertThat(status.ballot()).isEqualTo(cluster.testMember(2).node().details().ballot());
        assertThat(status.chosenSlot()).isEqualTo(slot);
        assertThat(status.appliedSlot()).isEqualTo(slot);
        assertThat(status.pendingOperations()).isZero();
        assertThat(status.pendingBytes()).isZero();
        assertThat(Details.of(status).connected()).isEqualTo(connectedToAllBut(testMember));
        assertThat(status.failure()).isEmpty();
      }
    }
  }

  /** The node would be taken for a witness, and would never lead. */
  @Test
  void refusesTheCommandVersionOfAWitness() throws IOException {
    Stateless<Long, Long> machine =
        new Stateless<>() {
          @Override
          public Long apply(Long command, Moment at) {
            return command;
          }

          @Override
          public int newestCommandVersion() {
            return Integer.MAX_VALUE;
          }
        };

    assertThatThrownBy(() -> complete(machine).start())
        .hasMessageContaining("reserved for witnesses");
    complete().start().close();
  }

  private static Map<NodeId, Boolean> connectedToAllBut(TestMember<Journal> testMember) {
    Map<NodeId, Boolean> connected = new HashMap<>();
    for (int id = 1; id <= 3; id++) {
      connected.put(NodeId.of(id), true);
    }
    connected.remove(testMember.id());
    return connected;
  }
}
