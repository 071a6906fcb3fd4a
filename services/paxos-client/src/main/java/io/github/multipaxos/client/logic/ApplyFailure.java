package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.wrapper.Undone;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the result of a command that has thrown and was undone (rule TB5), also if it
 * has thrown a refusal. It is stored and sent as a refusal.
 */
public final class ApplyFailure implements Undone {

  /** Clients of 6a99f207 recognize the refusal by its code and this text, and tables store both. */
  private static final String TEXT =
      "the state machine has thrown an exception; see the log of a member";

  /** The code of a repeated command whose result is no longer stored (rule SV8). */
  public static final String LOST = "PAXOS_RESULT_LOST";

  private static final String LOST_TEXT =
      "the command with this idempotency key was applied, but its result was too large to keep, has been erased, or is that of another release; read the state instead";

  /** The code of a command whose key another command has used (rule SV6). */
  private static final String USED = "PAXOS_KEY_USED";

  /**
   * On the wire of 6a99f207, only this start of the text tells a used key from a lost result. Its
   * clients need it, and its members send it with the code {@link #LOST}.
   */
  private static final String USED_TEXT =
      "the first command with this idempotency key has run, and was ";

  /** The members of 6a99f207 refuse most commands with a used key with this code. */
  private static final String REUSED = "KEY_REUSED";

  private static final String NOT_RUN =
      ". This one differs from it, and has not run. Either the key was reused for another operation, or the same operation was sent in another form; read the state to learn which";

  private final Throwable cause;

  public ApplyFailure(Throwable cause) {
    this.cause = cause;
  }

  /** Returns what the state machine has thrown. */
  public Throwable cause() {
    return cause;
  }

  /** Returns the form in which the failure is stored and sent. */
  public RefusedException asRefusal() {
    return cause instanceof RefusedException refusal
        ? refusal
        : new RefusedException(TEXT).withCode(ErrorCodes.APPLY_FAILED);
  }

  /** Returns the reply to a repeated command of whose outcome only the code is left. */
  public static RefusedException withOnly(String code) {
    String text =
        switch (code) {
          case LOST -> LOST_TEXT;
          case ErrorCodes.APPLY_FAILED -> TEXT;
          default ->
              "the command with this idempotency key was refused, and the message is no longer stored";
        };
    return refusal(code, text);
  }

  /**
   * Returns the reply to a command that differs from the first one with its key (rule SV6). Its
   * caller gets an unknown outcome, because it might answer a refusal with a new key.
   *
   * @param code that of the first command's failure, or an empty text
   */
  public static RefusedException ofUsedKey(String code) {
    return refusal(
        USED, USED_TEXT + (code.isEmpty() ? "applied" : "undone with the code " + code) + NOT_RUN);
  }

  private static RefusedException refusal(String code, String text) {
    return code.equals(ErrorCodes.DENIED)
        ? RefusedException.denied(text)
        : new RefusedException(text).withCode(code);
  }

  /** Returns what the caller of a command gets for a reply; null if the reply is a result. */
  public static @Nullable RuntimeException failureOf(@Nullable Object reply) {
    if (reply instanceof ApplyFailure failure) {
      return failure.cause instanceof RefusedException refusal
          ? failureOf(refusal)
          : unknown("the state machine has thrown " + failure.cause + hint(failure.cause))
              .withCause(failure.cause);
    } else if (reply instanceof RefusedException refusal) {
      String text = Objects.requireNonNullElse(refusal.getMessage(), LOST_TEXT);
      return switch (text.startsWith(USED_TEXT) ? USED : refusal.code()) {
        case USED, REUSED -> new OutcomeUnknownException(ErrorCodes.KEY_USED, text);
        case LOST -> new OutcomeUnknownException(ErrorCodes.RESULT_LOST, text);
        case ErrorCodes.APPLY_FAILED -> text.equals(TEXT) ? unknown(text) : refusal;
        default -> refusal;
      };
    }
    return null;
  }

  /** Returns the way out of the usual mistake, whose exception has no message; else nothing. */
  public static String hint(Throwable cause) {
    return cause instanceof UnsupportedOperationException && cause.getMessage() == null
        ? " (the collections of a row or a command are read-only: change a copy, and put the row again)"
        : "";
  }

  private static OutcomeUnknownException unknown(String what) {
    return new OutcomeUnknownException(
        ErrorCodes.APPLY_FAILED,
        what + ". The command has no effect, unless the members run different releases");
  }

  @Override
  public String toString() {
    return "the exception " + cause;
  }
}
