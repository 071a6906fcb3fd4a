package io.github.multipaxos.node.base;

import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;

/** Observes the steps of a protocol core, on the protocol thread. Must not block. */
@FunctionalInterface
public interface StepObserver {

  /** Called after each step, once the step's effects have been dispatched. */
  void onStep(ProtocolCore core, List<Event> events, Effects effects);

  /** Returns an observer that calls this one, and then the next. */
  default StepObserver andThen(StepObserver next) {
    return (core, events, effects) -> {
      onStep(core, events, effects);
      next.onStep(core, events, effects);
    };
  }
}
