package io.github.multipaxos.node.group;

import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.state.skip.BadCommands;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Event.Restore;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.spi.Transport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps leadership away from a node that restores a snapshot, and tells the protocol and the leader
 * how far it is (rule E15). Called by the protocol thread, unless a method says otherwise.
 */
final class RestoreRule {

  private final ProtocolConfig config;
  private final ProtocolCore core;
  private final Applier<?, ?> applier;
  private final BadCommands<?> bad;
  private final Transport transport;
  private final Runnable handOver;
  private volatile Restore phase = Restore.DONE;
  private long beganTick;
  private long handOverTick;
  private boolean hasStepped;

  /** The last slot of the first replay while the protocol waits for its end, and otherwise 0. */
  private long awaitedSlot;

  /** The latest answer to a heartbeat, if the leader has got it with a lower slot. */
  private @Nullable HeartbeatAck understated;

  RestoreRule(
      ProtocolConfig config,
      ProtocolCore core,
      Applier<?, ?> applier,
      BadCommands<?> bad,
      Transport transport,
      Runnable handOver) {
    this.config = config;
    this.core = core;
    this.applier = applier;
    this.bad = bad;
    this.transport = transport;
    this.handOver = handOver;
  }

  /**
   * Returns whether a snapshot is being read, as far as the protocol knows. Called by any thread.
   */
  boolean isReading() {
    return applier.isRestoring() || phase == Restore.READING;
  }

  boolean isDone() {
    return phase == Restore.DONE;
  }

  /** Puts a change of the phase before the events of a step, so that it also precedes the tick. */
  void beforeStep(List<Event> events, long tick) {
    followFirstReplay(events);
    if (phase == Restore.DONE) {
      if (!applier.isRestoring()) {
        return;
      }
      beganTick = tick;
    }
    boolean isLong = tick - beganTick >= config.timing().electionTicks();
    Restore next =
        applier.isRestoring()
            ? Restore.READING
            : isLong && hasBacklog() ? Restore.REPLAYING : Restore.DONE;
    if (next == Restore.DONE) {
      correctAnswer();
    } else if (next == Restore.READING
        && isLong
        && tick >= handOverTick
        && core.role() == Role.LEADER) {
      // It has fetched the snapshot as a candidate (rule P5). The others may still restore too.
      handOverTick = tick + 4L * config.timing().electionTicks();
      handOver.run();
    }
    if (next != phase) {
      phase = next;
      events.add(0, next);
    }
  }

  /**
   * Only a node that supports newer versions has any to withhold (rule M11). A node without a state
   * machine always reports, because that is how the leader knows it (rule M9).
   */
  private void followFirstReplay(List<Event> events) {
    if (!hasStepped) {
      hasStepped = true;
      Versions supported = config.upgrades().supported();
      if (!hasReplayed(core.chosenThrough())
          && supported.commands() != Versions.ANY_COMMANDS
          && !core.configuration().versions().supports(supported)) {
        awaitedSlot = Math.max(1, core.chosenThrough());
        events.addFirst(new Event.FirstReplay(true));
      }
    } else if (awaitedSlot > 0 && hasReplayed(awaitedSlot)) {
      awaitedSlot = 0;
      events.addFirst(new Event.FirstReplay(false));
    }
  }

  private boolean hasReplayed(long throughSlot) {
    long applied = applier.appliedThrough();
    return applied >= throughSlot && applier.replayCheck().hasEndedAt(applied);
  }

  /** A node that waits before a skip must be able to take over (rule L18). */
  private boolean hasBacklog() {
    return core.chosenThrough() - applier.appliedThrough() > config.limits().maxSlotsBehind()
        && bad.nextNamedSlot() == 0;
  }

  /** Whoever sees this node ready may request a transfer to it before the next heartbeat. */
  private void correctAnswer() {
    HeartbeatAck ack = understated;
    understated = null;
    if (ack != null && ack.ballot().equals(core.leader())) {
      transport.send(ack.ballot().node(), ack);
      transport.flush();
    }
  }

  /** Returns an answer that makes a leader of any release treat this node as one that lags. */
  HeartbeatAck report(HeartbeatAck ack) {
    if (phase == Restore.DONE) {
      return ack;
    }
    understated = ack;
    long through =
        phase == Restore.READING ? 0 : Math.min(ack.chosenThrough(), applier.appliedThrough());
    return new HeartbeatAck(
        ack.ballot(), ack.round(), through, ack.guardMillis(), ack.state(), ack.clockMillis());
  }
}
