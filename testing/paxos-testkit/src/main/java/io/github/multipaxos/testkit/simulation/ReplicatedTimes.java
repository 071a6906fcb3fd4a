package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the replicated clock with the true time, which no node knows.
 *
 * <p>Invariant I21: the replicated clock never goes back. As long as the wall clocks of no prepare
 * quorum have been set, it is not ahead of the fastest possible clock (rule T1).
 */
final class ReplicatedTimes {

  /** The largest error that rounding to milliseconds may add up to. */
  private static final long TOLERATED_MILLIS = 1000;

  private final EpochHistory epochs;
  private final double fastest;
  private final double slowest;
  private final Set<NodeId> set = new TreeSet<>();
  private boolean isQuorumSet;
  private long latestMillis;

  ReplicatedTimes(EpochHistory epochs, Faults faults) {
    this.epochs = epochs;
    this.fastest = 1 + LeaseTimes.drift(faults);
    this.slowest = 1 - LeaseTimes.drift(faults);
  }

  /** Records that the wall clock of a node was set. */
  void onSet(NodeId node) {
    set.add(node);
  }

  /**
   * Checks invariant I21 after a batch has been applied and has moved the replicated clock to
   * {@code timeMillis}.
   */
  void onApplied(long slot, long timeMillis, long nowNanos) {
    require(
        timeMillis >= latestMillis,
        "I21",
        "the replicated clock goes back from %s to %s at slot %s",
        latestMillis,
        timeMillis,
        slot);
    latestMillis = timeMillis;
    isQuorumSet |= epochs.isPrepareQuorum(set); // the replicated clock stays ahead for ever
    long mostMillis = SimulatedClock.BEGIN_MILLIS + (long) (nowNanos * fastest / 1e6);
    require(
        isQuorumSet || timeMillis <= mostMillis + TOLERATED_MILLIS,
        "I21",
        "the replicated clock is %s ms ahead at slot %s, though only the clocks of %s were set",
        timeMillis - mostMillis,
        slot,
        set);
  }

  /** Returns the replicated clock of the last batch. */
  long latestMillis() {
    return latestMillis;
  }

  /**
   * Checks invariant I21 after one leader has led for {@code elapsedNanos}, while commands were
   * applied at the beginning and at the end. The replicated clock must have advanced, whatever any
   * wall clock shows.
   */
  void requireMoved(long sinceMillis, long elapsedNanos) {
    long leastMillis = (long) (elapsedNanos * slowest * 0.99 / 1e6) - 2 * TOLERATED_MILLIS;
    require(
        latestMillis - sinceMillis >= leastMillis,
        "I21",
        "the replicated clock has moved by %s ms in %s ms",
        latestMillis - sinceMillis,
        elapsedNanos / 1_000_000);
  }
}
