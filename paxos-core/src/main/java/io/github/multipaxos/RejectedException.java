package io.github.multipaxos;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a command was <em>not</em> applied and never will be, or when a read was not run. It
 * is safe to retry; the {@link #reason()} indicates what must change for a retry to succeed, and
 * the {@link #code()} what happened.
 */
public final class RejectedException extends PaxosException {

  private static final long serialVersionUID = 1L;

  private final RejectionReason reason;
  private final @Nullable Duration retryAfter;

  /** Creates an exception with a message that says what happened and what to do. */
  public RejectedException(RejectionReason reason, String message) {
    this(reason, message, null);
  }

  /** Creates an exception that also says when to retry. */
  public RejectedException(RejectionReason reason, String message, @Nullable Duration retryAfter) {
    this(reason, message, retryAfter, null, null);
  }

  private RejectedException(
      RejectionReason reason,
      @Nullable String message,
      @Nullable Duration retryAfter,
      @Nullable String code,
      @Nullable Throwable cause) {
    super(message, code, reason, cause);
    this.reason = reason;
    this.retryAfter = retryAfter;
  }

  /**
   * Returns how long to wait before a retry; empty unless waiting is expected to resolve the
   * problem. An earlier retry would only add load.
   */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }

  /** Returns why the operation was rejected. */
  public RejectionReason reason() {
    return reason;
  }

  @Override
  String reasonName() {
    return reason.name();
  }

  /**
   * Returns a copy with a code.
   *
   * @throws IllegalArgumentException if the code lacks the {@linkplain Coded#FORM form}
   */
  public RejectedException withCode(String code) {
    return new RejectedException(reason, getMessage(), retryAfter, code, getCause());
  }

  /** Returns a copy whose {@link #getCause} is the failure that led to this one, if any. */
  public RejectedException withCause(@Nullable Throwable cause) {
    return new RejectedException(reason, getMessage(), retryAfter, code(), cause);
  }

  /**
   * Returns a copy with the code of the failure that this exception reports. Returns this exception
   * if that failure has no code, or only the name of its reason.
   */
  public RejectedException withCodeOf(@Nullable Throwable failure) {
    String code = ownCodeOf(failure);
    return code == null ? this : withCode(code);
  }
}
