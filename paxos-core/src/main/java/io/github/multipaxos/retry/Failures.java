package io.github.multipaxos.retry;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Groups the codes of failures by their remedy. The most general code of a group names it. A client
 * of 6a99f207 decides by that name, so servers send it beside the code.
 */
public final class Failures {

  /** The code with which a server says that its member stops in good order. */
  public static final String CLOSING = "CLOSING";

  private Failures() {}

  /**
   * Returns the group of a rejection or of an unknown outcome. A rejection by the end of a session
   * may have the code of what ended it, and still needs a new session.
   */
  public static String groupOf(PaxosException failure) {
    if (failure instanceof RejectedException
        && isRejected(failure.getCause(), ErrorCodes.NO_SESSION)) {
      return ErrorCodes.NO_SESSION;
    }
    return failure.mayBeApplied() ? ofUnknown(failure.code()) : ofRejection(failure.code());
  }

  private static String ofRejection(String code) {
    return switch (code) {
      case ErrorCodes.TOO_LARGE,
          ErrorCodes.DEADLINE,
          ErrorCodes.STORAGE,
          ErrorCodes.NOT_LEADING,
          ErrorCodes.TARGET_BEHIND,
          ErrorCodes.NO_QUORUM,
          ErrorCodes.WITNESS,
          ErrorCodes.MEMBERS_UNCHANGED,
          ErrorCodes.REMOVED,
          ErrorCodes.NO_SESSION,
          ErrorCodes.INSIDE_STATE_MACHINE,
          ErrorCodes.STOPPED ->
          code;
      case ErrorCodes.COMMAND_SKIPPED, ErrorCodes.STATE_FULL -> ErrorCodes.TOO_LARGE;
      case ErrorCodes.QUERY_NOT_REPEATED -> ErrorCodes.DEADLINE;
      case ErrorCodes.SNAPSHOT_FAILED -> ErrorCodes.STORAGE;
      case ErrorCodes.UNREADABLE_COMMAND,
          ErrorCodes.STORE_FULL,
          ErrorCodes.VOTED_AGAINST,
          ErrorCodes.INVALID,
          ErrorCodes.DENIED,
          ErrorCodes.NO_GROUP ->
          ErrorCodes.MEMBERS_UNCHANGED;
      case ErrorCodes.OTHER_CLUSTER -> ErrorCodes.NO_SESSION;
      case CLOSING -> ErrorCodes.STOPPED;
      default -> ErrorCodes.OVERLOADED;
    };
  }

  private static String ofUnknown(String code) {
    return switch (code) {
      case ErrorCodes.LEADER_CHANGED,
          ErrorCodes.RESULT_LOST,
          ErrorCodes.MEMBERS_CHANGED,
          ErrorCodes.NO_SESSION,
          ErrorCodes.STOPPED ->
          code;
      case ErrorCodes.CODEC_FAILED, ErrorCodes.KEY_USED, ErrorCodes.UNREADABLE_REPLY ->
          ErrorCodes.RESULT_LOST;
      case ErrorCodes.ALREADY_ACKNOWLEDGED, ErrorCodes.OTHER_CLUSTER -> ErrorCodes.NO_SESSION;
      case CLOSING -> ErrorCodes.STOPPED;
      default -> ErrorCodes.DEADLINE;
    };
  }

  /** Returns whether a failure is a rejection of one of these groups. */
  public static boolean isRejected(@Nullable Throwable failure, String... groups) {
    return failure instanceof RejectedException it && List.of(groups).contains(groupOf(it));
  }

  /** Returns the code of a failure if it says more than its group, and else the given one. */
  public static String exactCode(@Nullable Throwable failure, String otherwise) {
    return failure instanceof PaxosException it && !it.code().equals(groupOf(it))
        ? it.code()
        : otherwise;
  }

  /** Returns the code of a failure of the library, and else an empty text. */
  public static String codeOf(@Nullable Throwable failure) {
    return failure instanceof PaxosException it ? it.code() : "";
  }

  /**
   * Encodes a request into an array that neither the request nor the codec shares.
   *
   * @throws PaxosException with the code {@code INVALID} if that fails, or what the codec has
   *     thrown if that is one
   */
  public static <C> byte[] encode(Codec<C> codec, @Nullable C request) {
    if (request == null) {
      throw new RejectedException(
          ErrorCodes.INVALID, "the request is null; pass a command or a query");
    }
    try {
      return Objects.requireNonNull(codec.encode(request), "encode() of the codec returned null")
          .clone();
    } catch (PaxosException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      String message = Objects.requireNonNullElse(e.getMessage(), "the codec threw " + e);
      throw new RejectedException(ErrorCodes.INVALID, message).withCause(e);
    }
  }

  /** Returns whether a failure is a rejection or an unknown outcome, and so no refusal. */
  public static boolean isOfTheCluster(@Nullable Throwable failure) {
    return failure instanceof RejectedException || failure instanceof OutcomeUnknownException;
  }
}
