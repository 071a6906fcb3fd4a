package io.github.multipaxos.failure;

/** Thrown if a codec cannot store a type, but could with more help from its caller. */
public final class UnstorableTypeException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  /** What the caller of the codec can give it. */
  public enum Remedy {
    CONVERTER,
    TYPE_ARGUMENTS
  }

  private final Remedy remedy;

  public UnstorableTypeException(String message, Remedy remedy) {
    super(message);
    this.remedy = remedy;
  }

  public Remedy remedy() {
    return remedy;
  }
}
