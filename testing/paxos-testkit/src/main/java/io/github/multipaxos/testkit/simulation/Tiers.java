package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.SimulatedNetwork;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.wire.StreamNetwork;

/** Creates the parts that differ between tiers. */
final class Tiers {

  private Tiers() {}

  static SimulatedNetwork network(
      Tier tier,
      Timeline timeline,
      RandomSource random,
      LinkFaults linkFaults,
      Faults faults,
      int nodes) {
    return switch (tier) {
      case MODEL -> new SeededDelivery(timeline, random, linkFaults, faults, nodes);
      case FULL -> new StreamNetwork(timeline, random, linkFaults);
    };
  }

  static Storage storage(
      Tier tier, Timeline timeline, RandomSource random, Faults faults, NodeId node) {
    return switch (tier) {
      case MODEL -> new ModelStorage(timeline, random, faults);
      case FULL -> new FileStorage(timeline, random, faults, "/simulated/" + node);
    };
  }
}
