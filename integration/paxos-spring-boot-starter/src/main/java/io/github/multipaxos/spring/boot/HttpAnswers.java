package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.replica.http.Problems;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/** Answers the failures that a controller lets through. The application's handlers come first. */
@ControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
final class HttpAnswers {

  private final Problems problems;

  HttpAnswers(Consumer<String> log) {
    this.problems = new Problems(log);
  }

  @ExceptionHandler(PaxosException.class)
  ResponseEntity<ProblemDetail> answer(Exception thrown) throws Exception {
    Throwable failure = thrown;
    while (failure != null && isEnvelope(failure)) {
      failure = failure.getCause();
    }
    // Anything else is a bug, or is wrapped by the application, whose exception decides.
    return entityOf(problems.of(failure).orElseThrow(() -> thrown));
  }

  /** By name, because the libraries of transactions are optional. */
  private static boolean isEnvelope(Throwable failure) {
    String origin = failure.getClass().getPackageName();
    return failure instanceof CompletionException
        || failure instanceof ExecutionException
        || origin.equals("org.springframework.transaction")
        || origin.equals("jakarta.transaction");
  }

  private static ResponseEntity<ProblemDetail> entityOf(Problem problem) {
    ProblemDetail detail =
        ProblemDetail.forStatusAndDetail(HttpStatus.valueOf(problem.status()), problem.detail());
    detail.setProperty("code", problem.code());
    ResponseEntity.HeadersBuilder<?> answer = ResponseEntity.of(detail);
    if (problem.retrySeconds() > 0) {
      answer.header(HttpHeaders.RETRY_AFTER, Long.toString(problem.retrySeconds()));
    }
    return answer.build();
  }
}
