package io.github.multipaxos.failure;

/** Thrown if the value of a setting still refers to a variable. */
public final class UnresolvedPlaceholderException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  public UnresolvedPlaceholderException(String message) {
    super(message);
  }
}
