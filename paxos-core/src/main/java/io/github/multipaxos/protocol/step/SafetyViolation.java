package io.github.multipaxos.protocol.step;

/**
 * Thrown when a node detects that a safety invariant of the protocol is violated. The cause is a
 * defect in this library, a disk that lost durable data, or two nodes with the same identity. The
 * node stops before it can do harm.
 */
public final class SafetyViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception with a detail message, which should name the slots, ballots and decrees
   * involved.
   */
  public SafetyViolation(String message) {
    super(message);
  }
}
