package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.NodeId;

/** Decides how long the restores of one machine take, and which of them fail. */
final class RestoreFaults {

  private static final long MEAN_NANOS = 8_000_000_000L;
  private static final double MOST_FAILURES = 0.3;

  private final World<?, ?> world;
  private final RandomSource random;
  private boolean isDisabled;
  private long endNanos;

  RestoreFaults(World<?, ?> world, NodeId node) {
    this.world = world;
    // A fork would change all other draws of a seed.
    this.random = new RandomSource(31 * world.plan().line().seed() + node.value());
  }

  /** Draws the duration of a restore that begins now. */
  void begin() {
    double degree = world.faults().degree(Fault.SLOW_APPLY);
    long nanos = random.chance(0.5) ? random.tailed(0, (long) (degree * MEAN_NANOS)) : 0;
    endNanos = world.timeline().nanos() + nanos;
    if (isUnderWay()) {
      world.coverage().mark("slow restore");
    }
  }

  boolean isUnderWay() {
    return !isDisabled && world.timeline().nanos() < endNanos;
  }

  /** Draws whether a slow restore fails at its end. */
  boolean fails() {
    return !isDisabled && random.chance(MOST_FAILURES * world.faults().degree(Fault.DISK_FAILURE));
  }

  void disable() {
    isDisabled = true;
  }
}
