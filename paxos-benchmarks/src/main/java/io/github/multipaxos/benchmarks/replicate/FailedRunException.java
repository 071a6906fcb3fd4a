package io.github.multipaxos.benchmarks.replicate;

/** Thrown if a measurement fails. The message contains the reason. */
public final class FailedRunException extends Exception {

  private static final long serialVersionUID = 1;

  public FailedRunException(String message) {
    super(message);
  }
}
