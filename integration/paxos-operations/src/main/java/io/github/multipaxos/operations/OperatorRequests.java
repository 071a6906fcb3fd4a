package io.github.multipaxos.operations;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Answers the {@code POST} requests to an {@link OperationsServer}, which change something or
 * return all data. Each is answered when it is done, however long that takes.
 *
 * <p>They are refused unless the operator has allowed them, and always if a browser sends them: a
 * page of another site could have it do so, with the password that the browser knows. No page can
 * send this content type to another site without asking first, and that request is refused too.
 */
final class OperatorRequests {

  /** The content type of a request: words, separated by spaces. */
  static final String TYPE = "application/x-paxos";

  private static final List<String> PATHS =
      List.of(
          "/members",
          "/members/preview",
          "/all/members",
          "/all/members/preview",
          "/transfer",
          "/snapshot",
          "/erase",
          "/backup");

  private static final int MAX_BYTES = 1 << 14;

  private final AccessControl access;
  private final boolean isEnabled;
  private final BackupTransfers backups;

  OperatorRequests(OperationsOptions options, AccessControl access, BackupTransfers backups) {
    this.access = access;
    this.isEnabled = options.allowsChanges();
    this.backups = backups;
  }

  /** Begins to carry out a request, and answers it later. */
  void handle(Exchange exchange, Target target) {
    Optional<HttpAnswer> refusal = refusal(exchange, target.path());
    if (refusal.isPresent()) {
      exchange.send(refusal.get());
      return;
    }
    byte[] body = exchange.content();
    if (body.length > MAX_BYTES) { // a part of it would be another change
      exchange.send(text(400, "a request may have at most " + MAX_BYTES + " bytes"));
      return;
    }
    String text;
    try {
      text = TextFile.decode(body, "the request").replaceAll("\\h", " ").strip();
    } catch (IOException e) {
      exchange.send(text(400, String.valueOf(e.getMessage())));
      return;
    }
    List<String> words = text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
    if (target.routes().isEmpty()) {
      answer(exchange, new HttpResult(404, target.problem(), Optional.empty()));
      return;
    }
    Routes routes = target.routes().get();
    String path = target.path();
    if (path.equals("/backup")) {
      routes
          .backup()
          .whenComplete(
              (in, failure) -> {
                if (failure == null) {
                  backups.send(in, exchange);
                } else {
                  answer(exchange, failed(failure));
                }
              });
      return;
    }
    if (path.equals("/erase")) {
      var unused =
          begin(() -> routes.erase(ErasureText.parse(words)))
              .whenComplete(
                  (erasure, failure) -> {
                    if (failure == null) {
                      exchange.send(ErasureText.answer(erasure, exchange.wantsJson()));
                    } else {
                      answer(exchange, failed(failure));
                    }
                  });
      return;
    }
    begin(() -> routes.change(path, words))
        .handle(
            (done, failure) ->
                failure == null ? new HttpResult(200, done, Optional.empty()) : failed(failure))
        .thenAccept(outcome -> answer(exchange, outcome));
  }

  /** The result of a request: an HTTP status, a message, and the code of a failure. */
  private record HttpResult(int status, String text, Optional<String> code) {
    String json() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("message", text);
      code.ifPresent(it -> json.put("code", it));
      return Json.of(json);
    }
  }

  private Optional<HttpAnswer> refusal(Exchange exchange, String path) {
    if (!access.isAllowed(exchange)) {
      return Optional.of(text(access.refusalStatus(exchange), access.requirement(exchange)));
    }
    if (!PATHS.contains(path)) {
      return Optional.of(text(404, "there is no such path; use " + String.join(", ", PATHS)));
    }
    if (!isEnabled) {
      return Optional.of(
          text(
              403,
              "this node does not allow changes over HTTP; start it with"
                  + " the setting status.changes (--status-changes of a server, or"
                  + " OperationsOptions.withChanges() in code)"));
    }
    if (exchange.header("Origin") != null || exchange.header("Sec-Fetch-Site") != null) {
      return Optional.of(text(403, "browsers cannot change anything; use the command paxos"));
    }
    return TYPE.equals(exchange.header("Content-Type"))
        ? Optional.empty()
        : Optional.of(text(415, "the content type must be " + TYPE));
  }

  private static HttpAnswer text(int code, String sentence) {
    return new HttpAnswer(code, HttpAnswer.TEXT, sentence + "\n");
  }

  private static <T> CompletableFuture<T> begin(Supplier<CompletableFuture<T>> operation) {
    try {
      return operation.get();
    } catch (IllegalArgumentException | IllegalStateException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static HttpResult failed(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    int status =
        cause instanceof IllegalArgumentException
            ? 400
            : cause instanceof OutcomeUnknownException ? 504 : 409;
    return new HttpResult(
        status,
        cause.getMessage() == null ? cause.toString() : cause.getMessage(),
        cause instanceof PaxosException coded ? Optional.of(coded.code()) : Optional.empty());
  }

  private static void answer(Exchange exchange, HttpResult outcome) {
    exchange.send(
        exchange.wantsJson()
            ? new HttpAnswer(outcome.status(), HttpAnswer.JSON, outcome.json())
            : text(outcome.status(), outcome.text()));
  }
}
