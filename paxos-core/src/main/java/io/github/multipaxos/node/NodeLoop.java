package io.github.multipaxos.node;

import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.spi.DurableLog;
import java.util.List;

/**
 * Drives the protocol core: passes events to it, and passes the effects of each step to the {@link
 * EffectDispatcher}. Has no thread of its own: the node calls {@link #runOnce} on its protocol
 * thread, and a simulator may call it on any thread.
 */
final class NodeLoop {

  private final ProtocolCore core;
  private final EffectDispatcher dispatcher;
  private final DurableLog log;
  private final IterationObserver observer;
  private long tick;

  /** Observes each completed iteration of the loop. Must not block. */
  @FunctionalInterface
  interface IterationObserver {
    /** Called at the end of an iteration, after its effects have been dispatched. */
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
   * Returns whether the loop may run: false while log writes are stalled, for instance by a full
   * disk. During a stall the node processes no events, because it could not persist votes or
   * promises, and unwritten records would accumulate in memory.
   */
  boolean canRun() {
    return !log.isStalled();
  }

  /**
   * Runs one iteration: passes the events to the protocol core, and dispatches the resulting
   * effects.
   */
  void runOnce(List<Event> events) {
    if (!events.isEmpty()
        && events.get(0) instanceof Event.Tick now) { // all but the last iteration
      tick = now.tick();
    }
    Effects effects = core.step(events);
    dispatcher.dispatch(effects, tick);
    observer.observe(core, events, effects, tick);
  }
}
