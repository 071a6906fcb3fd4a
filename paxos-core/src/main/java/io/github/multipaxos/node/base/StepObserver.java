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
}
