package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the effects of each {@linkplain ProtocolCore#step step} to an {@link EffectHandler}, in
 * this order:
 *
 * <ol>
 *   <li>Messages that do not depend on a disk write are sent at once. Only a commit index
 *       announcement that no follower is waiting for may be delayed ({@code DeferredWatermarks}).
 *   <li>The step's log records are appended next if messages to peers must wait until these records
 *       are durable (see {@link Vow}).
 *   <li>Storage tasks start in order, so that a snapshot is installed before the state machine
 *       applies the log entries that follow the snapshot (rule L7).
 *   <li>Chosen decrees are applied, and clients get their answers.
 *   <li>Decrees that lagging peers have requested are read from the log and sent.
 *   <li>Records that no peer is waiting for are appended last, because the append may block on the
 *       disk.
 * </ol>
 *
 * <p>When the records of the step and all earlier records are durable, the {@link LogWrite} sends
 * the messages that waited for the sync, reads any votes that a candidate has requested from the
 * log, and starts any requested log compaction.
 *
 * <p>No other class decides on the order of effects. Running nodes, scenario tests and the model
 * checker differ only in their {@link EffectHandler}. Used by one thread. A protocol core that
 * restarts needs a new dispatcher.
 */
public final class EffectDispatcher {

  private final NodeId self;
  private final ProtocolCore core;
  private final EffectHandler handler;
  private final @Nullable DeferredWatermarks watermarks;
  private long chosenThrough;

  /**
   * Creates a dispatcher for a protocol core that has not run a step yet.
   *
   * @param recovered the state with which the protocol core was created
   */
  public EffectDispatcher(
      NodeId self, ProtocolCore core, RecoveredState recovered, EffectHandler handler) {
    this(self, core, recovered, handler, new DeferredWatermarks(self));
  }

  private EffectDispatcher(
      NodeId self,
      ProtocolCore core,
      RecoveredState recovered,
      EffectHandler handler,
      @Nullable DeferredWatermarks watermarks) {
    this.self = self;
    this.core = core;
    this.handler = handler;
    this.watermarks = watermarks;
    this.chosenThrough = recovered.chosenThrough();
  }

  /**
   * Creates a dispatcher that sends every commit index announcement at once. Intended for the model
   * checker, which already explores all message delays. Delaying the announcements would give the
   * model checker more states to explore, but no new behaviour.
   */
  public static EffectDispatcher withoutDelay(
      NodeId self, ProtocolCore core, RecoveredState recovered, EffectHandler handler) {
    return new EffectDispatcher(self, core, recovered, handler, null);
  }

  /**
   * Carries out the effects of the latest step of the protocol core.
   *
   * @param tick the tick in which the step ran
   */
  public void dispatch(Effects effects, long tick) {
    send(watermarks == null ? effects.messages() : watermarks.filter(effects, tick));
    boolean isAwaitedByPeers = isAwaitedByPeers(effects.vows());
    if (isAwaitedByPeers) {
      append(effects);
    }
    for (StorageTask task : effects.storageTasks()) {
      if (!(task instanceof StorageTask.Compact)) {
        handler.perform(task);
      }
    }
    handler.apply(effects);
    handler.reportFailures(effects);
    for (Effects.ReadBack request : effects.readBacks()) {
      handler.readBack(request);
    }
    if (!isAwaitedByPeers) {
      append(effects); // last: it may wait for the disk, and clients are waiting
    }
  }

  /** Returns whether an announcement of the commit index is held back. */
  public boolean isAnnouncementHeld() {
    return watermarks != null && !watermarks.isEmpty();
  }

  /** Sends the announcement that is held back, if any. */
  public void announce() {
    if (watermarks != null) {
      send(watermarks.takeAll());
    }
  }

  private void send(List<Envelope<Message>> messages) {
    if (!messages.isEmpty()) {
      for (Envelope<Message> envelope : messages) {
        handler.send(envelope.to(), envelope.message());
      }
      handler.flush();
    }
  }

  private boolean isAwaitedByPeers(List<Envelope<Vow>> vows) {
    for (Envelope<Vow> vow : vows) {
      if (!vow.to().equals(self)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Submits a {@link LogWrite} if the step has produced log records, has advanced the commit index,
   * or has effects that must wait until earlier records are durable (rules D1, D4 and A9).
   */
  private void append(Effects effects) {
    long prefix = core.chosenThrough();
    boolean isPrefixLonger = prefix > chosenThrough;
    if (isPrefixLonger
        || !effects.records().isEmpty()
        || !effects.vows().isEmpty()
        || !effects.voteReads().isEmpty()) {
      chosenThrough = prefix;
      handler.append(new LogWrite(self, handler, effects, prefix));
    }
  }
}
