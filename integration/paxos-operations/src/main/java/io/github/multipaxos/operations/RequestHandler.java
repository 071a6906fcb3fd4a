package io.github.multipaxos.operations;

import io.github.multipaxos.NodeHealth;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Answers the requests to an {@link OperationsServer}. */
final class RequestHandler {

  private static final String TEXT = HttpAnswer.TEXT;
  private static final int PAUSE_CHECKS = 20;

  private final Routes root;
  private final MetricsText metrics;
  private final AccessControl access;
  private final OperatorRequests requests;
  private final RowRoutes rows;
  private final ClientPortProbe clientPort;
  private final Map<String, HttpAnswer> files;

  RequestHandler(
      Routes root,
      MetricsText metrics,
      AccessControl access,
      OperatorRequests requests,
      RowRoutes rows,
      ClientPortProbe clientPort) {
    this.clientPort = clientPort;
    this.rows = rows;
    this.root = root;
    this.metrics = metrics;
    this.requests = requests;
    this.access = access;
    this.files =
        Map.of(
            "/", file("status.html", "text/html; charset=utf-8"),
            "/status.css", file("status.css", "text/css; charset=utf-8"),
            "/status.js", file("status.js", "text/javascript; charset=utf-8"),
            "/tables.html", file("tables.html", "text/html; charset=utf-8"),
            "/tables.css", file("tables.css", "text/css; charset=utf-8"),
            "/tables.js", file("tables.js", "text/javascript; charset=utf-8"),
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
    if (CallRoutes.serves(exchange.path())) {
      String advice = "this is the status port; send calls to the port of serve.http.listen";
      CallProblems.send(exchange, CallProblems.invalid(404, advice));
      return;
    }
    switch (exchange.method()) {
      case "POST" -> change(exchange, Target.of(root, exchange.path()));
      case "GET", "HEAD" -> read(exchange, Target.of(root, exchange.path()));
      default -> {
        exchange.setHeader("Allow", "GET, HEAD, POST");
        exchange.send(new HttpAnswer(405, TEXT, "only GET, HEAD and POST are allowed\n"));
      }
    }
  }

  private void change(Exchange exchange, Target target) {
    if (RowRoutes.serves(target.path())) {
      exchange.setHeader("Allow", "GET, HEAD");
      exchange.send(new HttpAnswer(405, TEXT, "rows can only be read; use GET, as curl -G does\n"));
    } else {
      requests.handle(exchange, target);
    }
  }

  private void read(Exchange exchange, Target target) {
    if (RowRoutes.serves(target.path())
        && target.routes().isPresent()
        && access.mayRead(exchange)) {
      rows.handle(exchange, target.routes().get(), target.path(), access.audienceOf(exchange));
    } else {
      exchange.send(answer(exchange, target));
    }
  }

  private HttpAnswer answer(Exchange exchange, Target target) {
    String path = target.path();
    Optional<Routes> routes = target.routes();
    boolean isAllowed = access.mayRead(exchange);
    Audience audience = access.audienceOf(exchange);
    if (routes.isPresent() && (path.equals("/live") || path.equals("/ready"))) {
      HttpAnswer health = probe(routes.get(), path.substring(1), isAllowed, audience);
      return path.equals("/ready") ? withClientPort(health, exchange, isAllowed) : health;
    }
    if (!isAllowed) {
      exchange.setHeader("WWW-Authenticate", "Basic realm=\"paxos\"");
      return new HttpAnswer(401, TEXT, access.requirement(exchange) + "\n");
    }
    if (routes.isEmpty()) {
      return new HttpAnswer(404, TEXT, target.problem() + "\n");
    }
    if (path.isEmpty() && exchange.path().startsWith("/groups/")) { // the page has relative links
      String name = exchange.path().substring("/groups/".length());
      exchange.setHeader("Location", URLEncoder.encode(name, StandardCharsets.UTF_8) + "/");
      return new HttpAnswer(302, TEXT, "add a slash to the path\n");
    }
    if (path.equals("/status") && rows.hasRows(routes.get())) {
      exchange.setHeader("Paxos-Rows", "true"); // The page then links to the tables.
    }
    if (path.equals("/metrics")) {
      return metrics
          .scrape()
          .map(text -> new HttpAnswer(200, MetricsText.TYPE, text))
          .orElseGet(() -> new HttpAnswer(404, TEXT, MetricsText.MISSING));
    }
    return Optional.ofNullable(files.get(path))
        .or(() -> routes.get().read(path, exchange, audience))
        .orElseGet(() -> new HttpAnswer(404, TEXT, "not found; / is the status page\n"));
  }

  private HttpAnswer withClientPort(HttpAnswer readiness, Exchange exchange, boolean isAllowed) {
    try {
      if (clientPort.holdsBack(exchange.rawQuery(), exchange.localAddress())
          && readiness.code() == 200) {
        String reason =
            "no ClientServer of this process listens on the port of serve.listen at this address\n";
        return new HttpAnswer(503, TEXT, "not ready\n" + (isAllowed ? reason : ""));
      }
      return readiness;
    } catch (IllegalArgumentException e) {
      return new HttpAnswer(400, TEXT, "serving must be true or false; use /ready?serving\n");
    }
  }

  /** Answers a probe. Probes need no password, but then do not learn the reasons. */
  private static HttpAnswer probe(
      Routes routes, String what, boolean isAllowed, Audience audience) {
    NodeHealth health = afterPause(routes, audience);
    boolean isWell = what.equals("live") ? health.isLive() : health.isReady();
    List<String> reasons = isAllowed ? health.reasons() : List.of();
    String text = (isWell ? what : "not " + what) + "\n" + String.join("\n", reasons);
    return new HttpAnswer(isWell ? 200 : 503, TEXT, text.strip() + "\n");
  }

  /**
   * Returns the health. If the whole process was paused, gives the node half a second to process
   * events again: otherwise the first probe after a pause would have it restarted.
   */
  private static NodeHealth afterPause(Routes routes, Audience audience) {
    NodeHealth health = routes.health(audience);
    if (health.isLive()) {
      return health;
    }
    try {
      for (int attempt = 0; attempt < PAUSE_CHECKS && routes.isBlocked(); attempt++) {
        Thread.sleep(25);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return routes.health(audience);
  }
}
