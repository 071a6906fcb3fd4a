package io.github.multipaxos.spring.boot;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.NotHeldException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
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
 * The messages of the library name hosts and sessions, so only those of a validator are passed on.
 */
@ControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
final class HttpAnswers {

  @ExceptionHandler({PaxosException.class, RefusedException.class, NotHeldException.class})
  ResponseEntity<ProblemDetail> answer(Exception thrown) throws Exception {
    Throwable failure = thrown;
    while (failure instanceof CompletionException || failure instanceof ExecutionException) {
      failure = failure.getCause();
    }
    if (failure instanceof RejectedException rejected
        && rejected.reason() != RejectionReason.INSIDE_STATE_MACHINE) {
      return rejected(rejected);
    } else if (failure instanceof OutcomeUnknownException) {
      return problem(
              HttpStatus.GATEWAY_TIMEOUT,
              "The request may or may not have taken effect. Check before you repeat it.")
          .build();
    } else if (failure instanceof RefusedException refused) {
      return refused.isDenied()
          ? problem(HttpStatus.FORBIDDEN, "The cluster does not allow this request.").build()
          : problem(HttpStatus.BAD_REQUEST, String.valueOf(refused.getMessage())).build();
    } else if (failure instanceof NotHeldException) {
      return problem(HttpStatus.CONFLICT, "A lock that the request needs is not held.").build();
    }
    throw thrown; // a bug, or wrapped by the application, whose exception decides
  }

  private static ResponseEntity<ProblemDetail> rejected(RejectedException rejected) {
    if (rejected.reason() == RejectionReason.TOO_LARGE) {
      return problem(HttpStatus.valueOf(413), "The request is too large.").build();
    }
    long seconds = rejected.retryAfter().map(it -> it.plusMillis(999).toSeconds()).orElse(1L);
    return problem(HttpStatus.SERVICE_UNAVAILABLE, "The cluster has rejected the request. Retry.")
        .header(HttpHeaders.RETRY_AFTER, Long.toString(Math.max(1, seconds)))
        .build();
  }

  private static ResponseEntity.HeadersBuilder<?> problem(HttpStatus status, String detail) {
    return ResponseEntity.of(ProblemDetail.forStatusAndDetail(status, detail));
  }
}
