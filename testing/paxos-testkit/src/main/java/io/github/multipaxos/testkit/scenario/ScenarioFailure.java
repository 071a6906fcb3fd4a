package io.github.multipaxos.testkit.scenario;

/**
 * Thrown when a cluster does not behave as its scenario expects, or violates a rule that holds in
 * every scenario. An {@link AssertionError}, so that test frameworks report a failure.
 */
public final class ScenarioFailure extends AssertionError {

  private static final long serialVersionUID = 1L;

  ScenarioFailure(String message) {
    super(message);
  }

  ScenarioFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
