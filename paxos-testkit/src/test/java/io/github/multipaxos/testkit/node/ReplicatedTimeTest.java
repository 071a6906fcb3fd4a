package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the state machines see as time while wall clocks are set to anything (rules T1 and T2). */
@SuppressWarnings("deprecation") // a transport that confirms without a handshake
class ReplicatedTimeTest {

  private static final long MILLI = 1_000_000;
  private static final long NOON = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final long TEN_YEARS = 10 * 365 * 24 * HOUR;

  /** Answers each command with the replicated time. */
  private static final class WhatTime implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return at.timeMillis();
    }
  }

  private final List<Machine> machines = new ArrayList<>();
  private final List<Notice> notices = new ArrayList<>();
  private long nanos;

  private record Packet(NodeId from, Message message) {}

  /** A machine with a node, a wall clock of its own, and a network that loses nothing. */
  private final class Machine implements TimeSource, Transport {
    private final MemoryDisk disk = new MemoryDisk();
    private final NodeId id;
    private final Deque<Packet> arrived = new ArrayDeque<>();
    private MemoryLog log = MemoryLog.stepped(disk);
    private Receiver receiver;
    private SteppedNode<Long, Long> node;
    private long aheadMillis;

    private Machine(int id) {
      this.id = NodeId.of(id);
    }

    private void start(Members members) throws IOException {
      log = MemoryLog.stepped(disk);
      node =
          SteppedNode.start(
              new NodeSettings<Long, Long>(
                  new ClusterId("times"),
                  id,
                  members,
                  false,
                  new WhatTime(),
                  Codec.longs(),
                  log,
                  this,
                  PaxosConfig.builder().build(),
                  event -> {},
                  this),
              Runnable::run,
              (core, inputs, effects) -> notices.addAll(effects.notices()),
              () -> false);
    }

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return NOON + nanos / MILLI + aheadMillis;
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
      this.receiver = receiver;
      members.ids().stream().filter(peer -> !peer.equals(id)).forEach(receiver::confirmed);
    }

    @Override
    public void setMembers(Members members) {}

    @Override
    public void send(NodeId to, Message message) {
      machines.get(to.value() - 1).arrived.add(new Packet(id, message));
    }

    private void work() {
      while (!arrived.isEmpty()) {
        Packet packet = arrived.remove();
        receiver.receive(packet.from, packet.message);
      }
      node.runOnce();
      log.sync();
      while (node.apply()) {
        log.sync();
      }
    }

    @Override
    public void flush() {}

    @Override
    public void resume() {}

    @Override
    public void close() {}
  }

  private void start(int size) throws IOException {
    StringBuilder members = new StringBuilder("1=here:1");
    machines.add(new Machine(1));
    for (int id = 2; id <= size; id++) {
      members.append(",").append(id).append("=here:").append(id);
      machines.add(new Machine(id));
    }
    for (Machine machine : machines) {
      machine.start(Members.parse(members.toString()));
    }
  }

  private void pass(long millis) {
    for (long end = nanos + millis * MILLI; nanos < end; ) {
      nanos += 20 * MILLI;
      for (int i = 0; i < 4; i++) {
        machines.forEach(Machine::work);
      }
    }
  }

  private Machine leader() {
    for (int i = 0; i < 1000; i++) {
      for (Machine machine : machines) {
        if (machine.node.status().role() == Role.LEADER) {
          return machine;
        }
      }
      pass(20);
    }
    throw new AssertionError("no node leads");
  }

  /** Returns the replicated time as of now, less the true one. */
  private long ahead() {
    CompletableFuture<Long> time = leader().node.propose(1L, Duration.ofSeconds(5));
    pass(20);
    assertThat(time).isCompleted();
    return time.join() - (NOON + nanos / MILLI);
  }

  @Test
  void goesOnWithElapsedTimeAfterTheOnlyClockWasSetBack() throws IOException {
    start(1);
    leader().aheadMillis = HOUR;
    pass(100);
    assertThat(ahead()).isBetween(HOUR - 20, HOUR);
    leader().aheadMillis = 0;

    pass(10_000);

    assertThat(ahead()).isBetween(HOUR - 200, HOUR - 100);
  }

  @Test
  void isNotMovedByTheLeadersClockAlone() throws IOException {
    start(3);
    Machine leader = leader();
    for (long wrong : new long[] {TEN_YEARS, -TEN_YEARS, HOUR, 0}) {
      leader.aheadMillis = wrong;
      pass(1000);
      assertThat(ahead()).as("%s ms ahead", wrong).isBetween(-20L, 0L);
    }
  }

  @Test
  void beginsWithTheTimeOfAMajorityThoughTheFirstLeadersClockIsWrong() throws IOException {
    start(3);
    machines.forEach(machine -> machine.aheadMillis = 0);
    machines.get(0).aheadMillis = TEN_YEARS;

    assertThat(ahead()).isBetween(-20L, 0L);
  }

  @Test
  void isAccompaniedByANoticeOfTheClockThatDiffers() throws IOException {
    start(3);
    Machine leader = leader();
    pass(1000);
    assertThat(notices).noneMatch(MachineNotice.ClockDiffers.class::isInstance);

    leader.aheadMillis = HOUR;
    pass(1000);

    assertThat(notices)
        .filteredOn(MachineNotice.ClockDiffers.class::isInstance)
        .singleElement()
        .asString()
        .contains("node=" + leader.id + " ahead_ms=");
  }

  @Test
  void countsTheTimeInWhichAllNodesWereDown() throws IOException {
    start(3);
    assertThat(ahead()).isBetween(-20L, 0L);

    machines.forEach(machine -> machine.aheadMillis = 24 * HOUR); // their clocks went on, ours not
    pass(1000);

    assertThat(ahead()).isBetween(24 * HOUR - 20, 24 * HOUR);
  }
}
