package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.model.Role;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Answers the requests to an {@link OperationsServer}. */
final class RequestHandler {

  private static final String TEXT = HttpAnswer.TEXT;
  private static final int PAUSE_CHECKS = 20;

  private final Supplier<NodeDetails> node;
  private final StatusReport report;
  private final MetricsText metrics;
  private final AccessControl access;
  private final OperatorRequests requests;
  private final Map<String, HttpAnswer> files;

  RequestHandler(
      Supplier<NodeDetails> node,
      StatusReport report,
      MetricsText metrics,
      OperationsOptions options,
      OperatorRequests requests) {
    this.node = node;
    this.report = report;
    this.metrics = metrics;
    this.requests = requests;
    this.access = new AccessControl(options.password());
    this.files =
        Map.of(
            "/", file("status.html", "text/html; charset=utf-8"),
            "/status.css", file("status.css", "text/css; charset=utf-8"),
            "/status.js", file("status.js", "text/javascript; charset=utf-8"),
            "/icon.svg", file("icon.svg", "image/svg+xml"));
  }

  private static HttpAnswer file(String name, String type) {
    try (InputStream in =
        Objects.requireNonNull(RequestHandler.class.getResourceAsStream(name), name)) {
      return new HttpAnswer(200, type, in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void handle(Exchange exchange) {
    switch (exchange.method()) {
      case "POST" -> requests.handle(exchange);
      case "GET", "HEAD" -> exchange.send(answer(exchange));
      default -> {
        exchange.setHeader("Allow", "GET, HEAD, POST");
        exchange.send(new HttpAnswer(405, TEXT, "only GET, HEAD and POST are allowed\n"));
      }
    }
  }

  private HttpAnswer answer(Exchange exchange) {
    String path = exchange.path();
    boolean isAllowed = access.isAllowed(exchange);
    if (path.equals("/live") || path.equals("/ready")) {
      return probe(path.substring(1), isAllowed);
    }
    if (!isAllowed) {
      exchange.setHeader("WWW-Authenticate", "Basic realm=\"paxos\"");
      return new HttpAnswer(401, TEXT, access.requirement(exchange) + "\n");
    }
    HttpAnswer file = files.get(path);
    if (file != null) {
      return file;
    }
    return switch (path) {
      case "/status" -> new HttpAnswer(200, HttpAnswer.JSON, report.json(status(exchange)));
      case "/status.txt" -> new HttpAnswer(200, TEXT, report.text(status(exchange)));
      case "/members" ->
          exchange.wantsJson()
              ? new HttpAnswer(200, HttpAnswer.JSON, report.membersJson(node.get()))
              : new HttpAnswer(200, TEXT, MembersText.of(node.get()));
      case "/metrics" ->
          metrics
              .scrape()
              .map(text -> new HttpAnswer(200, MetricsText.TYPE, text))
              .orElseGet(() -> new HttpAnswer(404, TEXT, MetricsText.MISSING));
      default -> new HttpAnswer(404, TEXT, "not found; / is the status page\n");
    };
  }

  /** Returns the status, and says in a header whether the node is ready, as the content does. */
  private NodeDetails status(Exchange exchange) {
    NodeDetails status = node.get();
    String isReady = String.valueOf(status.health().isReady());
    exchange.setHeader(OperationsServer.READY_HEADER, isReady);
    return status;
  }

  /** Answers a probe. Probes need no password, but then do not learn the reasons. */
  private HttpAnswer probe(String what, boolean isAllowed) {
    NodeHealth health = afterPause().health();
    boolean isWell = what.equals("live") ? health.isLive() : health.isReady();
    List<String> reasons = isAllowed ? health.reasons() : List.of();
    String text = (isWell ? what : "not " + what) + "\n" + String.join("\n", reasons);
    return new HttpAnswer(isWell ? 200 : 503, TEXT, text.strip() + "\n");
  }

  /**
   * Returns the status. If the whole process was paused, gives the node half a second to process
   * events again: otherwise the first probe after a pause would have it restarted.
   */
  private NodeDetails afterPause() {
    NodeDetails status = node.get();
    try {
      for (int attempt = 0; attempt < PAUSE_CHECKS && isBlocked(status); attempt++) {
        Thread.sleep(25);
        status = node.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return status;
  }

  private static boolean isBlocked(NodeDetails details) {
    return details.status().role() != Role.STOPPED && !details.health().isLive();
  }
}
