import io.github.multipaxos.client.CallOptions;
import com.sun.net.httpserver.*;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;

class Gateway {
  public static void main(String[] args) throws Exception {
    var settings = Settings.read(Path.of(args[0]), "");
    var bank = RemoteClient.builder(new Bank().service()).settings(settings).start();
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 8080), 0);
    server.createContext("/deposits/", http -> {
      String key = http.getRequestHeaders().getFirst("Idempotency-Key");
      String[] path = http.getRequestURI().getPath().split("/");
      try {
        if (!http.getRequestMethod().equals("POST") || path.length != 4 || key == null) {
          throw new IllegalArgumentException("POST /deposits/ACCOUNT/AMOUNT with an Idempotency-Key");
        }
        var deposit = new Bank.Deposit(path[2], Integer.parseInt(path[3]));
        reply(http, 200, bank.call(deposit, CallOptions.defaults().withKey(key, Duration.ofDays(1))).join());
      } catch (IllegalArgumentException e) {
        reply(http, 400, e.getMessage());
      } catch (CompletionException e) { // After a 503, the caller may retry with the same key.
        reply(http, e.getCause() instanceof RefusedException ? 422 : 503, e.getCause().getMessage());
      }
    });
    server.start();
  }

  static void reply(HttpExchange http, int status, Object body) throws IOException {
    http.sendResponseHeaders(status, 0);
    try (http) { http.getResponseBody().write((body + "\n").getBytes(StandardCharsets.UTF_8)); }
  }
}
