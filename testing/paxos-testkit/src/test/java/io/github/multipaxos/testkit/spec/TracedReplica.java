package io.github.multipaxos.testkit.spec;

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
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.scenario.ReplicaStorage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** A replica with a disk, whose steps, durable records and messages are traced. */
final class TracedReplica implements EffectHandler {

  private static final int MAX_LOST_RECORDS = 4;
  private static final ProtocolTiming TIMING = new ProtocolTiming(2, 10, 4, LeaseTerms.OFF);
  private static final ProtocolLimits LIMITS = new ProtocolLimits(6, 1 << 16, 200, 2000, 1 << 20);

  private final NodeId id;
  private final Membership membership;
  private final Trace trace;
  private final TracedCluster.Sink network;
  private final ReplicaStorage disk = new ReplicaStorage();
  private final Deque<Event> inbox = new ArrayDeque<>();
  private ProtocolCore core;
  private EffectDispatcher dispatcher;
  private long boot;
  private long tick;

  TracedReplica(NodeId id, Membership membership, Trace trace, TracedCluster.Sink network) {
    this.id = id;
    this.membership = membership;
    this.trace = trace;
    this.network = network;
    start();
  }

  private void start() {
    boot++;
    tick = 0;
    RecoveredState recovered = disk.recover();
    long seed = id.value() * 31L + boot;
    core =
        new ProtocolCore(new ProtocolConfig(id, boot, membership, TIMING, LIMITS, seed), recovered);
    dispatcher = new EffectDispatcher(id, core, recovered, this);
  }

  NodeId id() {
    return id;
  }

  long boot() {
    return boot;
  }

  long now() {
    return tick;
  }

  void tick() {
    tick++;
    step(new Event.Tick(tick, tick, 1_000_000 + tick));
  }

  void step(Event event) {
    inbox.add(event);
    takeInbox();
  }

  private void takeInbox() {
    while (!inbox.isEmpty()) {
      Effects effects = core.step(List.of(inbox.remove()));
      trace.stepped(id, effects);
      dispatcher.dispatch(effects, tick);
    }
  }

  /** Makes the oldest write durable. */
  void sync() {
    if (disk.hasUnsynced()) {
      disk.sync();
      takeInbox();
    }
  }

  /**
   * Keeps what is durable and some of what is not, damages records if {@code rots}, and starts
   * again.
   */
  void crash(Random random, boolean rots) {
    List<LogRecord> unsynced = disk.unsynced();
    int kept = random.nextInt(unsynced.size() + 1);
    unsynced.subList(0, kept).forEach(record -> trace.durable(id, record));
    disk.crash(kept);
    List<LogRecord> durable = disk.durable();
    if (rots && !durable.isEmpty()) {
      int first = random.nextInt(durable.size());
      int count = 1 + random.nextInt(MAX_LOST_RECORDS);
      disk.rot(durable.subList(first, Math.min(durable.size(), first + count))::contains);
    }
    trace.restarted(id, disk.durable());
    start();
  }

  @Override
  public void send(NodeId to, Message message) {
    trace.sent(id, message);
    network.send(id, to, message);
  }

  @Override
  public void receive(Event.Received vow) {
    inbox.add(vow);
  }

  @Override
  public void append(LogWrite write) {
    disk.append(write);
  }

  @Override
  public void onDurable(LogWrite write) {
    disk.onDurable(write);
    write.records().forEach(record -> trace.durable(id, record));
  }

  @Override
  public void readBack(Effects.ReadBack request) {
    send(request.to(), disk.read(request, Integer.MAX_VALUE));
  }

  @Override
  public void readVotes(Effects.VoteRead request) {
    throw new IllegalStateException("all votes fit in the memory of node " + id);
  }

  @Override
  public void perform(StorageTask task) {} // there are no snapshots, and nothing is applied

  @Override
  public void apply(Effects effects) {} // the trace contains the chosen decrees

  @Override
  public void reportFailures(Effects effects) {} // no client waits for an outcome
}
