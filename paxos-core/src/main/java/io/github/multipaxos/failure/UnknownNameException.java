package io.github.multipaxos.failure;

/**
 * The cause of a codec's error if the bytes name a type, a constant or a component that it lacks.
 */
public final class UnknownNameException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String name;

  /** Creates an exception for a stored name. */
  public UnknownNameException(String name) {
    super("the stored name '" + name + "' is unknown");
    this.name = name;
  }

  /** Returns the stored name. */
  public String name() {
    return name;
  }
}
