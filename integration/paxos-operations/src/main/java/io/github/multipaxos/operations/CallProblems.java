package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.operations.json.Json;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/** The failures of calls that the port itself finds, and the form of all (RFC 9457). */
final class CallProblems {

  static final String TYPE = "application/problem+json";

  static final Problem OVERLOADED =
      Problem.later("OVERLOADED", "This member has too many calls in progress. Retry.", 1);

  static final Problem CLOSED =
      Problem.later("STOPPED", "This member is stopping. Use another one.", 1);

  static final Problem INTERRUPTED =
      Problem.unknown(
          504,
          "STOPPED",
          "This member is stopping, and the command may have been applied. Repeat it only with its"
              + " idempotency key, on another member.");

  static final Problem TOO_LARGE =
      Problem.refused(
          413,
          "TOO_LARGE",
          "A request may have 128 KiB with its headers, and 200 headers. Send less at once.");

  private CallProblems() {}

  static Problem invalid(int status, String detail) {
    return Problem.refused(status, "INVALID", detail);
  }

  static Problem denied(int status, String detail) {
    return Problem.refused(status, "DENIED", detail);
  }

  /** The message of an unexpected failure may quote the request, so only its class is named. */
  static Problem unexpected(Throwable failure, boolean mayBeApplied) {
    String detail = "The call has failed with " + failure.getClass().getName() + ".";
    return new Problem(500, "INTERNAL", detail, 0, mayBeApplied);
  }

  /** Answers with a problem, unless the exchange has ended. */
  static void send(Exchange exchange, Problem problem) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("type", "about:blank");
    json.put("title", HttpResponseStatus.valueOf(problem.status()).reasonPhrase());
    json.put("status", problem.status());
    json.put("detail", problem.detail());
    json.put("code", problem.code());
    json.put("mayBeApplied", problem.mayBeApplied());
    exchange.send(
        new HttpAnswer(problem.status(), TYPE, Json.of(json) + "\n"),
        problem.retrySeconds() > 0
            ? Map.of("Retry-After", Long.toString(problem.retrySeconds()))
            : Map.of());
  }
}
