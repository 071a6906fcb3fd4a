package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.List;

/**
 * The records that a {@linkplain ProtocolCore#step step} appends to the log, and the effects that
 * must wait until these records are durable. The log calls {@link #run} after the sync to carry out
 * these effects.
 */
public final class LogWrite implements Runnable {

  private final NodeId self;
  private final EffectHandler handler;
  private final Effects effects;
  private final long chosenThrough;

  LogWrite(NodeId self, EffectHandler handler, Effects effects, long chosenThrough) {
    this.self = self;
    this.handler = handler;
    this.effects = effects;
    this.chosenThrough = chosenThrough;
  }

  /** Returns the records to append, in order; possibly none. */
  public List<LogRecord> records() {
    return effects.records();
  }

  /** Returns the messages that may be sent only once the records are durable. */
  public List<Envelope<Vow>> vows() {
    return effects.vows();
  }

  /**
   * Returns the commit index after the step. Decrees that this step committed must not be read from
   * the log before this write is durable (rule D4).
   */
  public long chosenThrough() {
    return chosenThrough;
  }

  /**
   * Carries out the effects that were waiting for the log records to become durable. Called once,
   * when these records and all earlier ones are durable; never called after a crash.
   */
  @Override
  public void run() {
    handler.onDurable(this);
    sendVows();
    for (Effects.VoteRead request : effects.voteReads()) {
      handler.readVotes(request); // rule A9: the log returns the latest durable vote
    }
    for (StorageTask task : effects.storageTasks()) {
      if (task instanceof StorageTask.Compact) { // rule L8: the records replace what it removes
        handler.perform(task);
      }
    }
  }

  /** Sends the messages that were waiting for the records to become durable (rule D1). */
  private void sendVows() {
    boolean needsFlush = false;
    for (Envelope<Vow> vow : effects.vows()) {
      if (vow.to().equals(self)) {
        handler.receive(new Event.Received(self, vow.message()));
      } else {
        handler.send(vow.to(), vow.message());
        needsFlush = true;
      }
    }
    if (needsFlush) {
      handler.flush();
    }
  }
}
