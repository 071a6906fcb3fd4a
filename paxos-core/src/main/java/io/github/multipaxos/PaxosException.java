package io.github.multipaxos;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation did not succeed. The two subclasses tell whether the command was
 * applied: after a {@link RejectedException} it certainly was not, after an {@link
 * OutcomeUnknownException} it may have been. The {@link #code} says what happened.
 */
public abstract sealed class PaxosException extends RuntimeException implements Coded
    permits RejectedException, OutcomeUnknownException {

  private static final long serialVersionUID = 1L;

  /** Null if the name of the reason is the code. */
  private final @Nullable String ownCode;

  /**
   * Creates an exception without a stack trace, because thousands of operations may fail at once.
   */
  PaxosException(
      @Nullable String message, @Nullable String code, Enum<?> reason, @Nullable Throwable cause) {
    super(message, cause, false, false);
    this.ownCode = code == null || code.equals(reason.name()) ? null : Coded.checked(code);
  }

  /**
   * Returns what happened: a code such as those of {@link ErrorCodes}, or else the name of the
   * reason. If the two differ, the reason is the one whose advice is safe for a program that does
   * not know the code.
   */
  @Override
  public String code() {
    return ownCode == null ? reasonName() : ownCode;
  }

  abstract String reasonName();

  static @Nullable String ownCodeOf(@Nullable Throwable failure) {
    if (failure instanceof PaxosException known) {
      return known.ownCode;
    }
    return failure instanceof Coded coded ? coded.code() : null;
  }
}
