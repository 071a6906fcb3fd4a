package io.github.multipaxos.benchmarks.micro;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs three replicas in one thread. Messages are delivered immediately and records are durable
 * immediately. Replica 1 is the leader.
 */
final class ReplicaTrio {

  static final NodeId LEADER = NodeId.of(1);
  private static final int REPLICAS = 3;
  private static final int ELECTION_TICKS = 50;

  /** Votes are kept until a snapshot covers them. */
  private static final int SNAPSHOT_SLOTS = 1024;

  private final SortedMap<NodeId, TrioNode> nodes = new TreeMap<>();
  private final Queue<AddressedEvent> network = new ArrayDeque<>();
  private final TrioNode leader;
  private long tick;
  private long snapshotSlot;

  private record AddressedEvent(TrioNode to, Event event) {}

  ReplicaTrio() {
    SortedMap<NodeId, Long> seeds = new TreeMap<>();
    for (int id = 1; id <= REPLICAS; id++) {
      seeds.put(NodeId.of(id), (long) id);
    }
    Membership membership = Membership.majorityOf(seeds.keySet());
    seeds.forEach((id, seed) -> nodes.put(id, new TrioNode(config(id, membership, seed))));
    leader = node(LEADER);
    for (tick = 1; tick < ELECTION_TICKS; tick++) {
      nodes.values().forEach(node -> run(node, List.of(new Event.Tick(tick, tick, 0))));
    }
    for (; tick <= 3 * ELECTION_TICKS; tick++) {
      // the others receive no ticks, so they do not start elections
      run(leader, List.of(new Event.Tick(tick, tick, 0)));
    }
  }

  private static ProtocolConfig config(NodeId id, Membership membership, long seed) {
    return new ProtocolConfig(
        id,
        1,
        membership,
        new ProtocolTiming(5, ELECTION_TICKS, 15, LeaseTerms.OFF),
        new ProtocolLimits(256, 8 << 20, 256 << 10, 64 << 20, 1 << 20),
        seed);
  }

  private TrioNode node(NodeId id) {
    TrioNode node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("there is no replica " + id);
    }
    return node;
  }

  /**
   * Proposes commands at the leader and returns the number of slots that the leader reports chosen.
   */
  int propose(List<Event> proposals) {
    leader.chosen = 0;
    run(leader, proposals);
    if (leader.core.chosenThrough() - snapshotSlot >= SNAPSHOT_SLOTS) {
      snapshot();
    }
    return leader.chosen;
  }

  private void snapshot() {
    snapshotSlot = leader.core.chosenThrough();
    for (TrioNode node : nodes.values()) {
      long slot = Math.min(snapshotSlot, node.core.chosenThrough());
      run(node, List.of(new Event.SnapshotTaken(slot, slot)));
    }
  }

  /** Passes the events to the node, and delivers messages until there are none. */
  private void run(TrioNode at, List<Event> events) {
    at.step(events);
    AddressedEvent next = network.poll();
    while (next != null) {
      List<Event> event = new ArrayList<>();
      event.add(next.event());
      next.to().step(event);
      next = network.poll();
    }
  }

  /** A replica whose disk is always ready, and which counts the decrees that are to be applied. */
  private final class TrioNode implements EffectHandler {

    private final NodeId id;
    private final ProtocolCore core;
    private final EffectDispatcher dispatcher;
    private int chosen;

    TrioNode(ProtocolConfig config) {
      RecoveredState empty = new RecoveredState();
      this.id = config.self();
      this.core = new ProtocolCore(config, empty);
      this.dispatcher = new EffectDispatcher(id, core, empty, this);
    }

    void step(List<Event> events) {
      dispatcher.dispatch(core.step(events), tick);
    }

    @Override
    public void send(NodeId to, Message message) {
      network.add(new AddressedEvent(node(to), new Event.Received(id, message)));
    }

    @Override
    public void receive(Event.Received vow) {
      network.add(new AddressedEvent(this, vow));
    }

    @Override
    public void append(LogWrite write) {
      write.run();
    }

    @Override
    public void apply(Effects effects) {
      chosen += effects.chosen().size();
    }

    @Override
    public void onDurable(LogWrite write) {}

    @Override
    public void perform(StorageTask task) {}

    @Override
    public void reportFailures(Effects effects) {}

    @Override
    public void readBack(Effects.ReadBack request) {}

    @Override
    public void readVotes(Effects.VoteRead request) {}
  }
}
