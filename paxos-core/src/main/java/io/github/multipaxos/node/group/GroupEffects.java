package io.github.multipaxos.node.group;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.apply.InlineApply;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.client.ClientOperations;
import io.github.multipaxos.node.guard.HistoryCheck;
import io.github.multipaxos.node.observe.Stopwatch;
import io.github.multipaxos.node.peers.RelayTransport;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.storage.Compaction;
import io.github.multipaxos.node.storage.DurablePosition;
import io.github.multipaxos.node.storage.ReadBacks;
import io.github.multipaxos.node.storage.ReadablePrefix;
import io.github.multipaxos.node.storage.SnapshotSchedule;
import io.github.multipaxos.node.storage.Snapshots;
import io.github.multipaxos.protocol.EffectHandler;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;

/**
 * Carries out the effects of a group's steps on the log, the transport, the state machine and the
 * callers. {@link io.github.multipaxos.protocol.EffectDispatcher} decides on their order.
 */
final class GroupEffects implements EffectHandler {

  private final ProtocolCore core;
  private final DurableLog log;
  private final RelayTransport relays;
  private final DurablePosition position;
  private final Stopwatch stopwatch;
  private final Inbox inbox;
  private final ClientOperations<?, ?> operations;
  private final ReplicatedState<?, ?> state;
  private final HistoryCheck history;
  private final ReadablePrefix readable;
  private final Snapshots snapshots;
  private final Applier<?, ?> applier;
  private final InlineApply inlineApply;
  private final Compaction compaction;
  private final ReadBacks readBacks;
  private final PromotionGate promotion;
  private final RestoreRule restores;
  private final boolean maySync;

  GroupEffects(
      HostResources host,
      ProtocolCore core,
      Inbox inbox,
      ClientOperations<?, ?> operations,
      ReplicatedState<?, ?> state,
      HistoryCheck history,
      ReadablePrefix readable,
      Snapshots snapshots,
      SnapshotSchedule schedule,
      Applier<?, ?> applier,
      InlineApply inlineApply,
      NameAgreement names,
      RestoreRule restores) {
    this.restores = restores;
    this.core = core;
    this.maySync = !host.scheduler().isShared();
    this.log = host.log();
    this.relays = host.links().relays();
    this.position = host.found().position();
    this.stopwatch = host.stopwatch();
    this.inbox = inbox;
    this.operations = operations;
    this.state = state;
    this.history = history;
    this.readable = readable;
    this.snapshots = snapshots;
    this.applier = applier;
    this.inlineApply = inlineApply;
    this.compaction =
        new Compaction(
            log,
            schedule::expectedGrowth,
            host.failStop(),
            host.scheduler().background(Scheduler.Lane.SNAPSHOTS));
    this.readBacks =
        new ReadBacks(
            log,
            host.found().damage(),
            relays,
            host.scheduler().background(Scheduler.Lane.READER),
            readable,
            state::prefixes,
            inbox::put);
    this.promotion = new PromotionGate(host.identity().node(), names::isSettled);
  }

  @Override
  public void send(NodeId to, Message message) {
    if (!(message instanceof Message.HeartbeatAck ack)) {
      relays.send(to, message);
    } else if (promotion.passes(
        ack, core.configuration(), applier.isRestoring() ? -1 : applier.appliedThrough())) {
      relays.send(to, restores.report(ack));
    }
  }

  @Override
  public void flush() {
    relays.flush();
  }

  @Override
  public void receive(Event.Received vow) {
    inbox.put(vow);
  }

  /**
   * Leaves the write to the log's thread, so that heartbeats and their answers go on while it
   * hangs. Only a sole voter, whom nobody could replace, saves the two changes of thread, unless
   * the next step would wait for a large write.
   */
  @Override
  public void append(LogWrite write) {
    if (!write.records().isEmpty()) {
      relays.delays().onAppend(write);
    }
    boolean isAlone = maySync && core.membership().voters().size() == 1;
    if (isAlone && (inbox.isEmpty() || !inlineApply.isLarge(bytesOf(write)))) {
      log.appendNow(write.records(), stopwatch.timed(write));
    } else {
      log.append(write.records(), stopwatch.timed(write));
    }
  }

  private static long bytesOf(LogWrite write) {
    long bytes = 0;
    for (LogRecord record : write.records()) {
      bytes += record.bytes();
    }
    return bytes;
  }

  @Override
  public void onDurable(LogWrite write) {
    relays.delays().onDurable(write);
    readable.onDurable(write.chosenThrough());
    position.onDurable(write.records());
  }

  @Override
  public void perform(StorageTask task) {
    switch (task) {
      case StorageTask.Install install -> applier.install(install.snapshot());
      case StorageTask.Resume resume -> applier.resume(resume.throughSlot());
      case StorageTask.Adopt adopt ->
          // compacts a witness's log (rule L14)
          snapshots.adopt(adopt.snapshot(), history, state::slot);
      case StorageTask.Compact compact -> compaction.compact(compact.throughSlot());
      default -> snapshots.perform(task);
    }
  }

  @Override
  public void apply(Effects effects) {
    if (inlineApply.hasYielded()
        || !effects.chosen().isEmpty()
        || !effects.reads().isEmpty()
        || !effects.leasedReads().isEmpty()) {
      stopwatch.onChosen(effects.chosen());
      operations.admissions().onDue(effects);
      applier.submit(effects.chosen(), effects.reads(), effects.leasedReads());
      inlineApply.applyOrWake();
    }
  }

  @Override
  public void reportFailures(Effects effects) {
    operations.reportFailures(effects);
  }

  @Override
  public void readBack(Effects.ReadBack request) {
    readBacks.serve(state.guards().milestones().limit(request, snapshots.newest().slot()));
  }

  @Override
  public void readVotes(Effects.VoteRead request) {
    readBacks.read(request);
  }
}
