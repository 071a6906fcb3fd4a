package io.github.multipaxos.seats.launcher;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Serves the page, and kills and starts instances for it. The page gets the seats from those. */
final class PageServer {

  private static final Pattern ACTION = Pattern.compile("POST /instances/([1-3])/(kill|start)");

  private final HttpServer server;

  PageServer(int port) throws IOException {
    try {
      InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
      server = HttpServer.create(new InetSocketAddress(loopback, port), 0);
    } catch (BindException e) {
      throw new IOException(
          "cannot listen on port " + port + ": " + e.getMessage() + "; choose another --port", e);
    }
  }

  String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void start(Instances instances) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            answer(exchange, instances);
          }
        });
    server.start();
  }

  private void answer(HttpExchange exchange, Instances instances) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    Matcher action = ACTION.matcher(request);
    if (!origin().equals("http://" + exchange.getRequestHeaders().getFirst("Host"))) {
      // The instances accept one origin, so localhost would not work.
      exchange.getResponseHeaders().set("Location", origin() + "/");
      send(exchange, 302, "text/plain", "see " + origin());
    } else if (!action.matches()) {
      switch (request) {
        case "GET /" -> send(exchange, 200, "text/html", resource("index.html"));
        case "GET /seats.js" -> send(exchange, 200, "text/javascript", resource("seats.js"));
        case "GET /seats.css" -> send(exchange, 200, "text/css", resource("seats.css"));
        case "GET /instances" -> send(exchange, 200, "application/json", json(instances));
        default -> send(exchange, 404, "text/plain", "no such page");
      }
    } else if (!origin().equals(exchange.getRequestHeaders().getFirst("Origin"))) {
      send(exchange, 403, "text/plain", "only the page may kill and start instances");
    } else {
      int id = Integer.parseInt(action.group(1));
      if (action.group(2).equals("kill")) {
        instances.kill(id);
      } else {
        instances.start(id);
      }
      send(exchange, 200, "application/json", json(instances));
    }
  }

  private static String json(Instances instances) {
    return IntStream.rangeClosed(1, Instances.COUNT)
        .mapToObj(
            id ->
                String.format(
                    "{\"id\":%s,\"origin\":\"%s\",\"isRunning\":%s}",
                    id, instances.origin(id), instances.isRunning(id)))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = PageServer.class.getResourceAsStream("/page/" + name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange
        .getResponseHeaders()
        .set(
            "Content-Security-Policy",
            "default-src 'self'; connect-src http://127.0.0.1:*; frame-ancestors 'none'");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
