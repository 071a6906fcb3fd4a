package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Envelope;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the effects of each step to an {@link EffectHandler}, in this order:
 *
 * <ol>
 *   <li>Messages are sent at once: they assert nothing durable. Only a watermark for which no node
 *       is waiting may be delayed ({@code DeferredWatermarks}).
 *   <li>If peers are waiting for the vows of the step, its records are appended to the log.
 *   <li>Storage tasks start in order, so that a snapshot is installed before the state machine
 *       resumes from the log after it (rule L7).
 *   <li>Chosen decrees are applied, and clients get their answers.
 *   <li>Decrees are read from the log for peers.
 *   <li>If no peer was waiting, the records are appended now: this may wait for the disk.
 * </ol>
 *
 * <p>When the records of the step and all earlier records are durable, the {@link LogWrite} sends
 * the vows, reads votes from the log, and starts a compaction of the log.
 *
 * <p>This is the only place that decides on the order. Running nodes, scenarios, the explorer and
 * tests differ only in their {@link EffectHandler}. Used by one thread. A replica that restarts
 * needs a new dispatcher.
 */
public final class EffectDispatcher {

  private final NodeId self;
  private final ProtocolCore core;
  private final EffectHandler handler;
  private final @Nullable DeferredWatermarks watermarks;
  private long chosenThrough;

  /**
   * Creates a dispatcher for a replica that has not run a step yet.
   *
   * @param recovered the state with which the replica was created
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
   * Creates a dispatcher that sends every watermark at once. For model checking, in which messages
   * may arrive at any time: an additional delay before a message is sent would add states, but no
   * new behaviour.
   */
  public static EffectDispatcher withoutDelay(
      NodeId self, ProtocolCore core, RecoveredState recovered, EffectHandler handler) {
    return new EffectDispatcher(self, core, recovered, handler, null);
  }

  /**
   * Carries out the effects of the latest step of the replica.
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
   * Appends the records of a step, if it has any or if other effects have to wait for earlier
   * records (rules D1, D4 and A9).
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
