package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Coded;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.InvalidCommandException;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.client.ClientCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.NotHeldException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/**
 * Answers the failures that a controller lets through. The application's own handlers come first.
 * The messages of the library name hosts and sessions, so only those of a refusal, and of a codec
 * about a command, are passed on.
 */
@ControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
final class HttpAnswers {

  private static final String ELSEWHERE =
      "This instance cannot serve the request. Use another one.";

  private static final int MAX_LOGGED = 100;

  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final Consumer<String> log;

  HttpAnswers(Consumer<String> log) {
    this.log = log;
  }

  @ExceptionHandler({
    PaxosException.class,
    RefusedException.class,
    NotHeldException.class,
    InvalidCommandException.class
  })
  ResponseEntity<ProblemDetail> answer(Exception thrown) throws Exception {
    Throwable failure = thrown;
    while (failure != null && isEnvelope(failure)) {
      failure = failure.getCause();
    }
    InvalidCommandException invalid = invalidCommandOf(failure);
    if (invalid != null) {
      failure = RefusedException.causedBy(invalid);
    }
    if (failure instanceof RejectedException rejected
        && rejected.reason() != RejectionReason.INSIDE_STATE_MACHINE) {
      return rejected(rejected);
    } else if (failure instanceof OutcomeUnknownException failed
        && failed.code().equals(ErrorCodes.APPLY_FAILED)) {
      String detail =
          "The application has failed on a command of the request. Do not repeat it unchanged.";
      return problem(HttpStatus.INTERNAL_SERVER_ERROR, detail, failed).build();
    } else if (failure instanceof OutcomeUnknownException used
        && used.code().equals(ClientCodes.KEY_USED)) {
      String detail =
          "A command of the request has changed nothing, because an earlier one with its idempotency key has run. That may have been the same operation, so check what it did. Do not repeat the request.";
      return problem(HttpStatus.CONFLICT, detail, used).build();
    } else if (failure instanceof OutcomeUnknownException unknown) {
      String detail =
          unknown.reason() == UnknownOutcomeReason.RESULT_LOST
              ? "A command of the request was applied, now or at an earlier attempt, but its result is lost, and may have been a refusal. Do not repeat it unchecked."
              : "The request may have taken effect, or may still do so. Repeat it only if it is idempotent.";
      return problem(HttpStatus.GATEWAY_TIMEOUT, detail, unknown).build();
    } else if (failure instanceof RefusedException refused
        && refused.code().equals(ErrorCodes.CODEC_FAILED)) {
      return problem(HttpStatus.INTERNAL_SERVER_ERROR, "The answer cannot be encoded.", refused)
          .build();
    } else if (failure instanceof RefusedException refused) {
      return refused.isDenied()
          ? problem(HttpStatus.FORBIDDEN, "The cluster does not allow this request.", refused)
              .build()
          : problem(HttpStatus.BAD_REQUEST, String.valueOf(refused.getMessage()), refused).build();
    } else if (failure instanceof NotHeldException notHeld) {
      return problem(HttpStatus.CONFLICT, "A lock that the request needs is not held.", notHeld)
          .build();
    }
    throw thrown; // a bug, or wrapped by the application, whose exception decides
  }

  /** Looks into a rejection too, because a transaction with such a command is voted against. */
  private static @Nullable InvalidCommandException invalidCommandOf(@Nullable Throwable failure) {
    Throwable cause = failure;
    while (cause != null
        && failure instanceof RejectedException
        && !(cause instanceof InvalidCommandException)) {
      cause = cause.getCause();
    }
    return cause instanceof InvalidCommandException invalid ? invalid : null;
  }

  /** By name, because the libraries of transactions are optional. */
  private static boolean isEnvelope(Throwable failure) {
    String origin = failure.getClass().getPackageName();
    return failure instanceof CompletionException
        || failure instanceof ExecutionException
        || origin.equals("org.springframework.transaction")
        || origin.equals("jakarta.transaction");
  }

  private ResponseEntity<ProblemDetail> rejected(RejectedException rejected) {
    if (rejected.code().equals(ErrorCodes.UNREADABLE_COMMAND)) {
      // Only the message names the member that the deployment waits for.
      String message = String.valueOf(rejected.getMessage());
      if (logged.size() < MAX_LOGGED && logged.add(message)) {
        log.accept(message);
      }
      String detail = "The request has changed nothing. Repeat it when all instances are upgraded.";
      return problem(HttpStatus.CONFLICT, detail, rejected).build();
    }
    if (rejected.code().equals(ErrorCodes.COMMAND_SKIPPED)) {
      String detail = "The request cannot be processed, and has changed nothing. Do not repeat it.";
      return problem(HttpStatus.valueOf(422), detail, rejected).build();
    }
    if (rejected.code().equals(ErrorCodes.STATE_FULL)) {
      String detail = "The service has no room for more data. The request has changed nothing.";
      return problem(HttpStatus.INSUFFICIENT_STORAGE, detail, rejected).build();
    }
    if (rejected.code().equals(ErrorCodes.STATE_DISPUTED)) {
      return later("The service is unavailable until an operator has repaired it.", rejected);
    }
    return switch (rejected.reason()) {
      case TOO_LARGE ->
          problem(HttpStatus.valueOf(413), "The request or its answer is too large.", rejected)
              .build();
      case MEMBERS_UNCHANGED ->
          problem(
                  HttpStatus.CONFLICT,
                  "The request was refused, and has changed nothing.",
                  rejected)
              .build();
      case REMOVED, WITNESS, NOT_LEADING ->
          problem(HttpStatus.SERVICE_UNAVAILABLE, ELSEWHERE, rejected).build();
      case STOPPED, STORAGE -> later(ELSEWHERE, rejected);
      default -> later("The cluster has rejected the request. Retry.", rejected);
    };
  }

  private static ResponseEntity<ProblemDetail> later(String detail, RejectedException rejected) {
    long seconds = rejected.retryAfter().map(it -> it.plusMillis(999).toSeconds()).orElse(1L);
    return problem(HttpStatus.SERVICE_UNAVAILABLE, detail, rejected)
        .header(HttpHeaders.RETRY_AFTER, Long.toString(Math.max(1, seconds)))
        .build();
  }

  private static ResponseEntity.HeadersBuilder<?> problem(
      HttpStatus status, String detail, Coded failure) {
    ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
    problem.setProperty("code", failure.code());
    return ResponseEntity.of(problem);
  }
}
