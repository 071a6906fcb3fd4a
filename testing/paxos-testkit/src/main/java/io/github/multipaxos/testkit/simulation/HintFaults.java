package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.NodeId;

/** Makes transports report that a process has ended, truly or not (rule E9). */
final class HintFaults {

  private static final long MILLIS = 1_000_000;

  private final World<?, ?> world;
  private final RandomSource random;

  HintFaults(World<?, ?> world, RandomSource random) {
    this.world = world;
    this.random = random;
  }

  /** Tells most of the other nodes about a process that was killed. */
  void onKilled(NodeId killed) {
    hint(killed, 0.9);
  }

  /**
   * Tells some or all of the other nodes that a live leader has ended. In half of the cases its
   * links are cut too, so that it cannot contradict, while it may still hold its lease.
   */
  void slander(NodeId leader) {
    if (random.chance(0.5)) {
      long nanos = random.below(2 * world.config().electionTimeout().toNanos());
      world.timeline().after(nanos, world.linkFaults().isolate(leader));
    }
    hint(leader, random.chance(0.5) ? 1 : 0.5);
  }

  private void hint(NodeId peer, double share) {
    for (SimulatedNode<?, ?> node : world.nodes()) {
      if (!node.id().equals(peer) && random.chance(share)) {
        long nanos = random.below(80 * MILLIS);
        node.process().ifPresent(it -> it.after(nanos, () -> it.hint(peer)));
      }
    }
  }
}
