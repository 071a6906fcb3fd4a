package io.github.multipaxos.testkit.scenario;

/**
 * Thrown when a text is not a scenario, or a directive cannot be carried out. The scenario did not
 * run to its end, so nothing is known about the protocol. The message names the file, the line and,
 * for a directive, its usage.
 */
public final class ScenarioException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  ScenarioException(String message) {
    super(message);
  }

  ScenarioException(String message, Throwable cause) {
    super(message, cause);
  }
}
