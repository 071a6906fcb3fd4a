package io.github.multipaxos.client.wire;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.failure.Codes;
import io.github.multipaxos.retry.Failures;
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
          .setReason(Failures.groupOf(rejected))
          .setRetryAfterMillis(rejected.retryAfter().map(Duration::toMillis).orElse(0L));
    } else if (failure instanceof OutcomeUnknownException unknown) {
      out.setReason(Failures.groupOf(unknown));
    }
    if (failure instanceof PaxosException coded && !coded.code().equals(codeOf(out))) {
      out.setCode(coded.code());
    }
    return out.build();
  }

  /** Returns the code of a failure, which a server sends only if it differs from the default. */
  private static String codeOf(Wire.FailureOrBuilder failure) {
    if (Codes.FORM.matcher(failure.getCode()).matches()) {
      return failure.getCode();
    }
    String reason = failure.getReason();
    boolean isNamed = Codes.FORM.matcher(reason).matches();
    return switch (failure.getKind()) {
      case INVALID -> ErrorCodes.INVALID;
      case DENIED -> ErrorCodes.DENIED;
      case REJECTED -> isNamed ? reason : ErrorCodes.OVERLOADED;
      case UNKNOWN, UNRECOGNIZED -> isNamed ? reason : ErrorCodes.DEADLINE;
    };
  }

  /** Converts a failure. A rejection with a code of a later release is retried. */
  public static RuntimeException exception(Wire.Failure failure) {
    String message = harmless(failure.getMessage());
    long pause = Math.min(failure.getRetryAfterMillis(), MAX_RETRY_AFTER_MILLIS);
    String code = codeOf(failure);
    return switch (failure.getKind()) {
      case INVALID ->
          RefusedException.invalid(message)
              .withCode(isOldWatchLimit(failure) ? ErrorCodes.TOO_MANY_WATCHES : code);
      case DENIED -> RefusedException.denied(message).withCode(code);
      case REJECTED ->
          new RejectedException(code, message, pause > 0 ? Duration.ofMillis(pause) : null);
      case UNKNOWN, UNRECOGNIZED -> new OutcomeUnknownException(code, message);
    };
  }

  /**
   * Released servers that send no codes name the limit on watches only in these words, which are
   * therefore part of the wire format. Later servers send the code, and may use any words.
   */
  private static boolean isOldWatchLimit(Wire.Failure failure) {
    return failure.getCode().isEmpty() && failure.getMessage().endsWith(", or raise maxWatches");
  }

  /** Returns whether a server has said that its member stops in good order (rule BD4). */
  public static boolean meansClosing(@Nullable Throwable failure) {
    return Failures.codeOf(failure).equals(Failures.CLOSING);
  }

  /** Returns whether a member that fails in this way will serve nobody. */
  public static boolean meansGone(Throwable failure) {
    return Failures.isRejected(failure, ErrorCodes.STOPPED, ErrorCodes.REMOVED, ErrorCodes.WITNESS);
  }
}
