package io.github.multipaxos.client.wire;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the values that travel in both directions. */
public final class Messages {

  private static final int MAX_TEXT_CHARS = 1000;
  private static final long MAX_RETRY_AFTER_MILLIS = 60_000;
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  private Messages() {}

  /** Returns a text of a stranger in a form that is harmless in a log. */
  public static String harmless(@Nullable String text) {
    String all = String.valueOf(text);
    return CONTROL
        .matcher(all.length() <= MAX_TEXT_CHARS ? all : all.substring(0, MAX_TEXT_CHARS) + "…")
        .replaceAll("?");
  }

  public static Wire.SessionId toWire(SessionId id) {
    return Wire.SessionId.newBuilder().setSlot(id.slot()).setIndex(id.index()).build();
  }

  public static SessionId fromWire(Wire.SessionId id) {
    return new SessionId(id.getSlot(), id.getIndex());
  }

  /** Converts a failure. Nothing is known about the outcome of one of an unexpected type. */
  public static Wire.Failure failure(Throwable failure) {
    Wire.Failure.Builder out = Wire.Failure.newBuilder().setMessage(harmless(failure.getMessage()));
    if (failure instanceof RefusedException refused) {
      out.setKind(refused.isDenied() ? Wire.Failure.Kind.DENIED : Wire.Failure.Kind.INVALID);
    } else if (failure instanceof RejectedException rejected) {
      out.setKind(Wire.Failure.Kind.REJECTED)
          .setReason(rejected.reason().name())
          .setRetryAfterMillis(rejected.retryAfter().map(Duration::toMillis).orElse(0L));
    } else if (failure instanceof OutcomeUnknownException unknown) {
      out.setReason(unknown.reason().name());
    }
    return out.build();
  }

  /** Converts a failure. A reason of a later release becomes one that is retried. */
  public static RuntimeException exception(Wire.Failure failure) {
    String message = harmless(failure.getMessage());
    long pause = Math.min(failure.getRetryAfterMillis(), MAX_RETRY_AFTER_MILLIS);
    return switch (failure.getKind()) {
      case INVALID -> RefusedException.invalid(message);
      case DENIED -> RefusedException.denied(message);
      case REJECTED ->
          new RejectedException(
              named(failure.getReason(), RejectionReason.OVERLOADED),
              message,
              pause > 0 ? Duration.ofMillis(pause) : null);
      case UNKNOWN, UNRECOGNIZED ->
          new OutcomeUnknownException(
              named(failure.getReason(), UnknownOutcomeReason.DEADLINE), message);
    };
  }

  private static <T extends Enum<T>> T named(String name, T otherwise) {
    try {
      return Enum.valueOf(otherwise.getDeclaringClass(), name);
    } catch (IllegalArgumentException e) {
      return otherwise;
    }
  }

  /** Returns whether a member that fails in this way will serve nobody. */
  public static boolean meansGone(Throwable failure) {
    return failure instanceof RejectedException rejected
        && (rejected.reason() == RejectionReason.STOPPED
            || rejected.reason() == RejectionReason.REMOVED
            || rejected.reason() == RejectionReason.WITNESS);
  }
}
