package io.github.multipaxos.operations;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.client.port.RowSource;
import io.github.multipaxos.node.base.StartProgress;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes of a node whose start has not returned. It is never ready, and changes nothing. */
record StartingRoutes(StartProgress start) implements Routes {

  static final String TOO_EARLY =
      "this member is still starting; try again when 'paxos status' shows it as ready";

  /** Refuses a request for rows that can succeed once the start has ended. */
  static final class TooEarly extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    TooEarly() {
      super(TOO_EARLY);
    }
  }

  static NodeHealth healthOf(StartProgress start) {
    return new NodeHealth(!start.isHung(), false, List.of(start.describe()));
  }

  @Override
  public NodeHealth health(Audience audience) {
    return healthOf(start);
  }

  /** Returns the two metrics on which the alerts rest, once the start has named the node. */
  String metrics() {
    if (start.cluster().isEmpty()) {
      return "";
    }
    String cluster = start.cluster().replace("\\", "\\\\").replace("\"", "\\\"");
    String labels = "{cluster=\"" + cluster + "\",node=\"" + start.node() + "\"}";
    return "# TYPE paxos_live gauge\npaxos_live%s %s\n# TYPE paxos_ready gauge\npaxos_ready%s 0.0\n"
        .formatted(labels, start.isHung() ? "0.0" : "1.0", labels);
  }

  @Override
  public boolean isBlocked() {
    return false;
  }

  @Override
  public Optional<HttpAnswer> read(String path, Exchange exchange, Audience audience) {
    exchange.setHeader(OperationsServer.READY_HEADER, "false");
    return Optional.ofNullable(
        switch (path) {
          case "/status" -> HttpAnswer.json(json(health(audience)));
          case "/status.txt" -> HttpAnswer.text(text(health(audience)));
          case "/members", "/erase" -> new HttpAnswer(503, HttpAnswer.TEXT, TOO_EARLY + "\n");
          default -> null;
        });
  }

  private Map<String, Object> json(NodeHealth health) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("cluster", start.cluster());
    json.put("node", start.node());
    json.put("live", health.isLive());
    json.put("ready", health.isReady());
    json.put("reasons", health.reasons());
    json.put("tables", List.of());
    return json;
  }

  private String text(NodeHealth health) {
    return "node %s of cluster %s is %s\n%s\n"
        .formatted(
            start.node(), start.cluster(), StatusText.verdict(health), health.reasons().get(0));
  }

  @Override
  public CompletableFuture<String> change(String path, List<String> words) {
    throw new IllegalArgumentException(TOO_EARLY);
  }

  @Override
  public CompletableFuture<InputStream> backup() {
    return CompletableFuture.failedFuture(new IllegalArgumentException(TOO_EARLY));
  }

  @Override
  public CompletableFuture<Erasure> erase(ErasureOptions options) {
    throw new IllegalArgumentException(TOO_EARLY);
  }

  @Override
  public RowSource rows() {
    throw new TooEarly();
  }

  @Override
  public Optional<Routes> group(String name) {
    return Optional.empty();
  }

  @Override
  public String whyNoGroup(String name) {
    return TOO_EARLY;
  }

  @Override
  public void sample() {}

  @Override
  public void close() {}
}
