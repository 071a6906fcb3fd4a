package io.github.multipaxos.node;

import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.Event;
import io.github.multipaxos.protocol.ProtocolCore;
import java.util.List;

/** Observes the steps of a protocol core, on the protocol thread. Must not block. */
@FunctionalInterface
public interface StepObserver {

  /** Called after each step, once the step's effects have been dispatched. */
  void onStep(ProtocolCore core, List<Event> events, Effects effects);
}
