package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records which nodes hold a lease, and until when in true time, which no node knows. As long as no
 * clock is worse than the configured {@code clockDrift}, at most one node holds a lease at any
 * instant.
 */
final class LeaseTimes {

  /** The largest clock drift at which a run may use leases. */
  private static final double DRIFT_LIMIT = 0.25;

  /** The largest clock drift if {@link Fault#CLOCK_RATE} has degree 1. */
  private static final double WORST_RATE = 0.5;

  private final Map<NodeId, Long> endByNode = new TreeMap<>();

  /** Returns how far the rate of any clock may be from 1 under these faults. */
  static double drift(Faults faults) {
    return WORST_RATE * faults.degree(Fault.CLOCK_RATE);
  }

  /** Returns whether the clocks are accurate enough for leases. */
  static boolean areBounded(Faults faults) {
    return drift(faults) <= DRIFT_LIMIT;
  }

  /**
   * Checks invariant I10 after a step of a node.
   *
   * @param endNanos when the lease of the node ends; in the past if it holds none
   */
  void onStep(NodeId node, long nowNanos, long endNanos) {
    if (endNanos <= nowNanos) {
      endByNode.remove(node);
      return;
    }
    endByNode.put(node, endNanos);
    endByNode.forEach(
        (other, otherEndNanos) ->
            require(
                other.equals(node) || otherEndNanos <= nowNanos,
                "I10",
                "node %s holds a lease while that of node %s lasts for %s ns more",
                node,
                other,
                otherEndNanos - nowNanos));
  }

  /** Removes the lease of a node whose process has ended. */
  void onEnd(NodeId node) {
    endByNode.remove(node);
  }
}
