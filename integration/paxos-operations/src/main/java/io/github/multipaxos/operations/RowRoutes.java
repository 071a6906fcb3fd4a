package io.github.multipaxos.operations;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.port.RowRequest;
import io.github.multipaxos.client.port.RowRequest.Action;
import io.github.multipaxos.client.port.RowRequest.Format;
import io.github.multipaxos.client.port.RowSource;
import io.github.multipaxos.client.port.RowSource.Page;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.json.PlainJson;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Answers the requests for tables and rows, of clients that have access (rule SV13). No thread of
 * the port waits for an answer.
 */
final class RowRoutes {
  /** The header of each answer that has read rows, even none: the last slot that it has seen. */
  private static final String SLOT_HEADER = "Paxos-Slot";

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.operations.rows");
  private static final String LINES = "application/x-ndjson";
  private static final Pattern OF_TABLE = Pattern.compile("(?s)/tables/(.+)/(row|rows|count)");
  private static final HttpAnswer BUSY =
      text(503, "too many large answers wait for their clients; retry, or ask for fewer rows");

  private volatile boolean isOn;

  void switchOn() {
    isOn = true;
  }

  boolean isOn() {
    return isOn;
  }

  static boolean serves(String path) {
    return path.equals("/tables") || path.startsWith("/tables/");
  }

  /** Returns whether the status page should link to the tables of a node or a host. */
  boolean hasRows(Routes routes) {
    try {
      return isOn && routes.rows() != null;
    } catch (IllegalStateException e) {
      return false;
    }
  }

  /** Begins to read what a request asks for, and answers it later. */
  void handle(Exchange exchange, Routes routes, String path, Audience audience) {
    if (!isOn) {
      exchange.send(
          text(
              404,
              "this member does not show its rows; start it with the setting status.rows=true, or"
                  + " call showRows() on an OperationsServer that your code starts"));
      return;
    } else if (exchange.isFromAnotherSite()) {
      // It cannot read an answer, but the status or the time could tell whether a key exists.
      exchange.send(
          noted(
              text(403, "another site cannot ask for rows; open the status page itself"),
              exchange));
      return;
    }
    exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    exchange.setHeader("Paxos-Formats", "plain, csv"); // The command of 6a99f207 needs it.
    CompletableFuture<HttpAnswer> answer;
    try {
      answer = read(exchange, routes, path);
    } catch (IllegalArgumentException | IllegalStateException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    var _ =
        answer
            .thenApply(it -> exchange.reserve(it.body().length, false) ? it : noted(BUSY, exchange))
            .exceptionally(failure -> noted(failed(failure, audience), exchange))
            .thenAccept(exchange::send);
  }

  /** Logs a refusal without its table, whose name is only what somebody has typed. */
  private static HttpAnswer noted(HttpAnswer refusal, Exchange exchange) {
    LOG.info("shows no rows status={} client={}", refusal.code(), exchange.client());
    return refusal;
  }

  private static CompletableFuture<HttpAnswer> read(Exchange exchange, Routes routes, String path) {
    RowSource source = routes.rows();
    boolean wantsText = exchange.wantsText();
    if (path.matches("/tables/?")) {
      return source
          .tables(exchange::isAbandoned)
          .thenApply(
              tables ->
                  wantsText
                      ? HttpAnswer.text(RowText.tables(tables))
                      : HttpAnswer.json(Map.of("tables", tables)));
    }
    Matcher parts = OF_TABLE.matcher(path);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "there is no such path; use /tables, /tables/NAME/row?key=KEY, /tables/NAME/rows or"
              + " /tables/NAME/count");
    }
    Action action = Action.valueOf(parts.group(2).toUpperCase(Locale.ROOT));
    RowRequest request = RowParameters.parse(action, parts.group(1), exchange.rawQuery());
    return source
        .read(request, exchange::isAbandoned)
        .thenApply(
            page -> {
              LOG.info(
                  "shows rows group={} table={} request={} client={}",
                  source.group(),
                  page.table(),
                  action.word(),
                  exchange.client());
              exchange.setHeader(SLOT_HEADER, Long.toString(page.slot()));
              exchange.setHeader("Paxos-Count", Long.toString(page.count()));
              if (page.previous() != null) {
                exchange.setHeader("Paxos-Previous", RowParameters.textOf(page.previous()));
              }
              if (page.next() != null) {
                exchange.setHeader("Paxos-Next", RowParameters.textOf(page.next()));
              }
              return answer(request, page, wantsText);
            });
  }

  private static HttpAnswer answer(RowRequest request, Page page, boolean wantsText) {
    Action action = request.action();
    boolean isPlain = request.format() == Format.PLAIN;
    if (action == Action.COUNT) { // A part has another name, so that nobody takes it for the whole.
      return HttpAnswer.json(Map.of(page.next() == null ? "count" : "partialCount", page.count()));
    } else if (action == Action.ROW && page.rows().isEmpty()) {
      return text(404, page.table() + " has no such row");
    } else if (request.format() == Format.CSV) {
      return new HttpAnswer(200, RowCsv.TYPE, RowCsv.of(page, request.after() == null));
    } else if (wantsText && !isPlain) {
      return HttpAnswer.text(action == Action.ROW ? RowText.row(page) : RowText.rows(page));
    }
    return new HttpAnswer(
        200,
        action == Action.ROW ? HttpAnswer.JSON : LINES,
        page.rows().stream()
            .map(it -> (isPlain ? PlainJson.write(it) : Json.of(Json.withExactTexts(it))) + "\n")
            .collect(Collectors.joining()));
  }

  /** The message of an unexpected failure may quote a row, so neither answer nor log has it. */
  private static HttpAnswer failed(Throwable failure, Audience audience) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNullElse(failure.getCause(), failure)
            : failure;
    return switch (cause) {
      case RejectedException rejected -> {
        // The message of a member that has stopped quotes the exception of the application.
        String why =
            audience == Audience.OPERATOR
                ? cause.getMessage()
                : "this member cannot read now (" + rejected.code() + ")";
        yield text(503, why + ". The status page and 'paxos status' show the state of this member");
      }
      case StartingRoutes.TooEarly _ -> text(503, StartingRoutes.TOO_EARLY);
      case IllegalArgumentException _ -> text(400, String.valueOf(cause.getMessage()));
      case IllegalStateException _ -> text(409, String.valueOf(cause.getMessage()));
      default ->
          text(
              500,
              "the read has failed with " + cause.getClass().getName() + "; ask another member");
    };
  }

  private static HttpAnswer text(int code, String sentence) {
    return new HttpAnswer(code, HttpAnswer.TEXT, sentence + "\n");
  }
}
