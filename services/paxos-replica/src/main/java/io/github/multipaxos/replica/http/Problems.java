package io.github.multipaxos.replica.http;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps the failures of requests to HTTP, for the port for calls and for the Spring Boot starter.
 * The messages of the library name hosts and sessions, so only those of a refusal, and of a codec
 * about a command, are passed on. Thread-safe.
 */
public final class Problems {

  private static final String ELSEWHERE =
      "This instance cannot serve the request. Use another one.";

  private static final int MAX_LOGGED = 100;

  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final Consumer<String> log;

  /** Creates a mapping that logs what only an operator may learn. */
  public Problems(Consumer<String> log) {
    this.log = log;
  }

  /** Returns the problem of a failure; empty if it is a bug, or not one of the library. */
  public Optional<Problem> of(@Nullable Throwable failure) {
    Throwable invalid = unencodableIn(failure);
    if (invalid != null) {
      return Optional.of(refused(RefusedException.causedBy(invalid)));
    } else if (failure instanceof RejectedException rejected
        && !Failures.groupOf(rejected).equals(ErrorCodes.INSIDE_STATE_MACHINE)) {
      return Optional.of(rejected(rejected));
    } else if (failure instanceof OutcomeUnknownException unknown) {
      return Optional.of(unknown(unknown));
    } else if (failure instanceof RefusedException refused) {
      return Optional.of(refused(refused));
    }
    return Optional.empty();
  }

  /** Finds a command that cannot be encoded, also in a transaction that it has voted against. */
  private static @Nullable Throwable unencodableIn(@Nullable Throwable failure) {
    Throwable cause = failure instanceof RejectedException ? failure : null;
    while (cause != null && !Failures.codeOf(cause).equals(ErrorCodes.INVALID)) {
      cause = cause.getCause();
    }
    return cause == null || cause.equals(failure) || cause.getCause() != null ? cause : null;
  }

  private static Problem unknown(OutcomeUnknownException unknown) {
    String code = unknown.code();
    if (code.equals(ErrorCodes.APPLY_FAILED)) {
      String detail =
          "The application has failed on a command of the request. Do not repeat it unchanged.";
      return Problem.unknown(500, code, detail);
    } else if (code.equals(ErrorCodes.KEY_USED)) {
      String detail =
          "This call has changed nothing, but an earlier command with its idempotency key and other content has run. That may have been the same operation, so check what it did. Do not repeat the request.";
      return Problem.unknown(422, code, detail);
    }
    String detail =
        code.equals(ErrorCodes.RESULT_LOST) || code.equals(ErrorCodes.CODEC_FAILED)
            ? "A command of the request was applied, now or at an earlier attempt, but its result is lost, and may have been a refusal. Do not repeat it unchecked."
            : "The request may have taken effect, or may still do so. Repeat it only if it is idempotent.";
    return Problem.unknown(504, code, detail);
  }

  private static Problem refused(RefusedException refused) {
    String code = refused.code();
    if (code.equals(ErrorCodes.CODEC_FAILED)) {
      return Problem.refused(500, code, "The answer cannot be encoded.");
    } else if (code.equals(ErrorCodes.NOT_HELD)) {
      return Problem.refused(409, code, "A lock that the request needs is not held.");
    } else if (refused.retryAfter().isPresent()) {
      // With 503, a balancer would take the member for broken, and try the others.
      long seconds = Math.max(1, secondsOf(refused.retryAfter().get()));
      return new Problem(429, code, String.valueOf(refused.getMessage()), seconds, false);
    }
    return refused.isDenied()
        ? Problem.refused(403, code, "The authorizer of the cluster does not allow this request.")
        : Problem.refused(400, code, String.valueOf(refused.getMessage()));
  }

  private Problem rejected(RejectedException rejected) {
    String code = rejected.code();
    if (code.equals(ErrorCodes.UNREADABLE_COMMAND)) {
      // Only the message names the member that the deployment waits for.
      String message = String.valueOf(rejected.getMessage());
      if (logged.size() < MAX_LOGGED && logged.add(message)) {
        log.accept(message);
      }
      String detail = "The request has changed nothing. Repeat it when all instances are upgraded.";
      return Problem.refused(409, code, detail);
    } else if (code.equals(ErrorCodes.COMMAND_SKIPPED)) {
      String detail = "The request cannot be processed, and has changed nothing. Do not repeat it.";
      return Problem.refused(422, code, detail);
    } else if (code.equals(ErrorCodes.STATE_FULL)) {
      String detail = "The service has no room for more data. The request has changed nothing.";
      return Problem.refused(507, code, detail);
    } else if (code.equals(ErrorCodes.STATE_DISPUTED)) {
      return later("The service is unavailable until an operator has repaired it.", rejected);
    }
    return switch (Failures.groupOf(rejected)) {
      case ErrorCodes.TOO_LARGE ->
          Problem.refused(
              413,
              code,
              "The answer exceeds 2 MiB, or the request exceeds its limit, which is 1 MiB by default. Ask for less, or in pages, or send less at once.");
      case ErrorCodes.MEMBERS_UNCHANGED ->
          Problem.refused(409, code, "The request was refused, and has changed nothing.");
      case ErrorCodes.REMOVED, ErrorCodes.WITNESS, ErrorCodes.NOT_LEADING ->
          Problem.refused(503, code, ELSEWHERE);
      case ErrorCodes.STOPPED, ErrorCodes.STORAGE -> later(ELSEWHERE, rejected);
      case ErrorCodes.DEADLINE ->
          later("The cluster has not answered in time. It may lack a majority. Retry.", rejected);
      default -> later("The cluster has rejected the request. Retry.", rejected);
    };
  }

  private static Problem later(String detail, RejectedException rejected) {
    long seconds = rejected.retryAfter().map(Problems::secondsOf).orElse(1L);
    return Problem.later(rejected.code(), detail, seconds);
  }

  /** Rounds up, since an earlier repeat would fail again. */
  private static long secondsOf(Duration pause) {
    return Math.ceilDiv(TimeUnit.MILLISECONDS.convert(pause), 1000);
  }
}
