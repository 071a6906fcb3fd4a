package io.github.multipaxos.testkit.scenario;

/**
 * Thrown when a directive cannot be carried out. Caught by {@link Scenario}, which adds the line
 * number.
 */
final class UsageException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  UsageException(String problem) {
    super(problem);
  }
}
