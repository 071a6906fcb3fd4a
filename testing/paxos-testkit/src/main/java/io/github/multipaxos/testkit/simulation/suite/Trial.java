package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.testkit.simulation.Simulation;
import java.util.Map;
import java.util.Optional;

/** A run of the suite, with checks in addition to those of every run. */
interface Trial {

  /** Returns the simulation to run. */
  Simulation<?, ?, ?> simulation();

  /**
   * Returns whether the line of a run determines it completely, so that the run can be shrunk and
   * added to the regressions.
   */
  default boolean isReproducible() {
    return true;
  }

  /** Returns the violation that the additional checks found in the last run, if there is any. */
  default Optional<String> violation() {
    return Optional.empty();
  }

  /** Returns how often each event occurred in the last run. */
  default Map<String, Long> counts() {
    return Map.of();
  }
}
