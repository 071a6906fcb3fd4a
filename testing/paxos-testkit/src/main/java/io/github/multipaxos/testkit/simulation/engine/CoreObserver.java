package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;

/**
 * Observes the protocol cores of a run. A {@code RunObserver} that also implements this interface
 * receives these calls too. They are separate because effects are not API.
 */
public interface CoreObserver {

  /**
   * Called after a step of a core. Messages that wait for the disk are reported after this call.
   */
  default void onStep(NodeId node, Effects effects) {}

  /**
   * Called when a node has learnt that a slot is chosen, and passes its decree to the application.
   */
  default void onChosen(NodeId node, Effects.ChosenDecree chosen) {}
}
