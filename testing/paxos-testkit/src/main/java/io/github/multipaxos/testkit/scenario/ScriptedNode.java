package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A replica with its disk and its clients. Prints each effect when the {@link EffectDispatcher}, as
 * in a real node, has it carried out.
 */
final class ScriptedNode implements EffectHandler {

  private final NodeId id;
  private final ScriptedCluster cluster;
  private final ReplicaStorage disk;
  private final ScriptedClients clients;
  private final List<Event> inbox = new ArrayList<>();
  private final List<Message> unsent = new ArrayList<>();
  private Predicate<Message> isSent = message -> true;
  private ProtocolCore core;
  private EffectDispatcher dispatcher;
  private Versions supported;
  private boolean isUp = true;
  private long boot = 1;
  private long tick;
  private long handedThrough;
  private long resumesThrough;

  ScriptedNode(NodeId id, ScriptedCluster cluster, Versions supported) {
    this.id = id;
    this.cluster = cluster;
    this.supported = supported;
    this.disk = new ReplicaStorage(cluster.agreement().epochs()::after);
    this.clients = new ScriptedClients(this, cluster);
    RecoveredState recovered = disk.recover();
    this.core = new ProtocolCore(cluster.settings().of(id, boot, supported), recovered);
    this.dispatcher = new EffectDispatcher(id, core, recovered, this);
  }

  NodeId id() {
    return id;
  }

  ReplicaStorage disk() {
    return disk;
  }

  ScriptedClients clients() {
    return clients;
  }

  ProtocolCore core() {
    return core;
  }

  Versions supported() {
    return supported;
  }

  boolean isUp() {
    return isUp;
  }

  long boot() {
    return boot;
  }

  long tick() {
    return tick;
  }

  /** Returns the last slot that was passed to the state machine. */
  long handedThrough() {
    return handedThrough;
  }

  boolean isLeading() {
    return isUp && core.role() == Role.LEADER;
  }

  /**
   * Passes the events to the replica and carries out all effects. Events that these cause in the
   * node itself, such as its own vows, follow at once.
   */
  void step(List<Event> events) {
    runOnce(events);
    takeInbox();
  }

  /** As {@link #step(List)}, but sends only the matching messages. Returns the others. */
  List<Message> step(List<Event> events, Predicate<Message> only) {
    isSent = only;
    step(events);
    isSent = message -> true;
    List<Message> others = List.copyOf(unsent);
    unsent.clear();
    return others;
  }

  private void runOnce(List<Event> events) {
    Effects effects = core.step(cluster.settings().broken().distort(id, nodes(), events));
    effects.notices().forEach(notice -> cluster.transcript().event(id, notice.toString()));
    dispatcher.dispatch(effects, tick);
  }

  private Set<NodeId> nodes() {
    return cluster.settings().membership().voters();
  }

  private void takeInbox() {
    while (!inbox.isEmpty()) {
      List<Event> events = List.copyOf(inbox);
      inbox.clear();
      runOnce(events);
    }
  }

  @Override
  public void send(NodeId to, Message message) {
    if (isSent.test(message)) {
      cluster.send(id, to, message);
    } else {
      unsent.add(message);
    }
  }

  @Override
  public void receive(Event.Received vow) {
    inbox.add(vow);
  }

  @Override
  public void append(LogWrite write) {
    write.records().forEach(this::showRecord);
    disk.append(write);
    while (!disk.isStalled() && disk.hasUnsynced()) {
      disk.sync();
    }
  }

  @Override
  public void onDurable(LogWrite write) {
    disk.onDurable(write);
    disk.forget(cluster.settings().broken()::forgets);
    write.records().forEach(record -> cluster.agreement().onDurable(id, record));
  }

  private void showRecord(LogRecord record) {
    boolean isForgotten = cluster.settings().broken().forgets(record);
    String outcome = isForgotten ? "  (not written)" : disk.isStalled() ? "  (unsynced)" : "";
    cluster.transcript().record(id, ValueFormatter.of(record) + outcome);
  }

  @Override
  public void perform(StorageTask task) {
    if (task instanceof StorageTask.Install install) {
      handedThrough = install.snapshot().slot(); // rule L7
    } else if (task instanceof StorageTask.Resume resume) {
      resumesThrough = resume.throughSlot();
    } else if (task instanceof StorageTask.Compact compact) {
      disk.compact(compact.throughSlot());
    } else if (task instanceof StorageTask.SendPart give) {
      int parts = cluster.settings().snapshotParts();
      send(give.to(), disk.snapshots().give(give.slot(), give.offset(), parts));
    } else if (task instanceof StorageTask.StorePart keep) {
      inbox.add(disk.snapshots().keep(keep));
    }
  }

  @Override
  public void apply(Effects effects) {
    for (Effects.ChosenDecree one : effects.chosen()) {
      resume(one.slot() - 1);
      apply(one);
    }
    resume(resumesThrough);
    clients.read(effects);
  }

  /** Rule L2. */
  private void apply(Effects.ChosenDecree one) {
    AgreementChecker.require(
        one.slot() == handedThrough + 1, "node %s applies slot %s out of order", id, one.slot());
    handedThrough = one.slot();
    cluster
        .transcript()
        .event(id, "chosen", "slot=" + one.slot() + " " + ValueFormatter.of(one.decree()));
    cluster.agreement().onLearnt(id, one.slot(), one.decree());
  }

  /** Applies decrees from the log, which follow a gap that is now closed (rule L11). */
  private void resume(long throughSlot) {
    while (handedThrough < Math.min(throughSlot, resumesThrough)) {
      handedThrough++;
      cluster.agreement().onLearnt(id, handedThrough, disk.durableDecree(handedThrough));
    }
  }

  @Override
  public void reportFailures(Effects effects) {
    clients.reportFailures(effects);
  }

  @Override
  public void readBack(Effects.ReadBack request) {
    Decrees answer = disk.read(request, cluster.settings().fetchSlots());
    long slot = answer.firstSlot();
    for (Decree decree : answer.decrees()) {
      cluster.agreement().onLearnt(id, slot++, decree);
    }
    send(request.to(), answer);
  }

  @Override
  public void readVotes(Effects.VoteRead request) {
    throw new IllegalStateException("all votes fit in the memory of node " + id);
  }

  /** Takes a snapshot of the applied state. */
  void takeSnapshot() {
    cluster.transcript().event(id, "takes snapshot slot=" + handedThrough);
    long compactThrough = disk.snapshots().take(handedThrough);
    step(List.of(new Event.SnapshotTaken(handedThrough, compactThrough)));
  }

  /** Makes the oldest write durable and sends the vows that waited for it. */
  void sync() {
    disk.sync();
    takeInbox();
  }

  /** Lets the given number of ticks pass in one step. */
  void pass(long ticks) {
    step(List.of(passing(ticks)));
  }

  Event passing(long ticks) {
    tick += ticks;
    return new Event.Tick(tick, tick, tick);
  }

  /** Simulates a power failure that only the given number of unsynced records survives. */
  void crash(long kept) {
    isUp = false;
    List<LogRecord> unsynced = disk.unsynced();
    List<LogRecord> lost = disk.crash(kept);
    unsynced
        .subList(0, unsynced.size() - lost.size())
        .forEach(record -> cluster.agreement().onDurable(id, record));
    lost.forEach(record -> cluster.transcript().record(id, ValueFormatter.of(record) + "  (lost)"));
    handedThrough = disk.recover().chosenThrough(); // the state of the state machine is lost too
  }

  /** Damages records on the disk while the node is down. Returns the number of lost records. */
  int rot(Predicate<LogRecord> isDamaged) {
    int lost = disk.rot(isDamaged);
    handedThrough = disk.recover().chosenThrough();
    return lost;
  }

  /** Starts the node with the state on its disk, and a release that supports these versions. */
  void restart(Versions release) {
    supported = release;
    isUp = true;
    boot++;
    tick = 0;
    clients.restart();
    disk.stall(false);
    RecoveredState recovered = disk.recover();
    core = new ProtocolCore(cluster.settings().of(id, boot, supported), recovered);
    dispatcher = new EffectDispatcher(id, core, recovered, this);
    handedThrough = recovered.chosenThrough();
    resumesThrough = 0;
  }
}
