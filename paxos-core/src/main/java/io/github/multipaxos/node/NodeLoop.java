package io.github.multipaxos.node;

import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.spi.DurableLog;
import java.util.List;

/**
 * Runs the replica: passes events to it, and passes the effects of each step to the {@link
 * io.github.multipaxos.protocol.EffectDispatcher}. Has no thread of its own: the node calls {@link
 * #runOnce} on its protocol thread, and a simulator on any thread.
 */
final class NodeLoop {

  private final ProtocolCore core;
  private final EffectDispatcher dispatcher;
  private final DurableLog log;
  private final IterationObserver observer;
  private long tick;

  /** Observes each completed turn. Must not block. */
  @FunctionalInterface
  interface IterationObserver {
    /** Handles the end of a turn in that tick, after its effects were carried out. */
    void observe(ProtocolCore core, List<Event> events, Effects effects, long tick);
  }

  NodeLoop(
      ProtocolCore core, EffectDispatcher dispatcher, DurableLog log, IterationObserver observer) {
    this.core = core;
    this.dispatcher = dispatcher;
    this.log = log;
    this.observer = observer;
  }

  /**
   * Returns whether a turn may be run. While the log is stalled, the node behaves as if it were
   * paused: it could neither vote nor promise, and records must not accumulate.
   */
  boolean canRun() {
    return !log.isStalled();
  }

  /** Runs one turn: passes the events to the replica, and carries out the effects of the step. */
  void runOnce(List<Event> events) {
    if (!events.isEmpty() && events.get(0) instanceof Event.Tick now) { // all but the last turn
      tick = now.tick();
    }
    Effects effects = core.step(events);
    dispatcher.dispatch(effects, tick);
    observer.observe(core, events, effects, tick);
  }
}
