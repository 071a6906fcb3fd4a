package io.github.multipaxos.testkit.simulation.suite;

import java.util.Optional;

/** Runs the trial of sessions for the hunt of mutants. */
public final class SessionSearch {

  private SessionSearch() {}

  /** Returns what the run of a seed finds. */
  public static Optional<String> run(long seed) {
    SessionTrial trial = new SessionTrial(Suite.sessions(seed));
    try {
      return trial
          .simulation()
          .attempt()
          .finding()
          .map(it -> it.failure().getMessage())
          .or(trial::violation);
    } catch (RuntimeException e) { // the reference has applied a command twice
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
