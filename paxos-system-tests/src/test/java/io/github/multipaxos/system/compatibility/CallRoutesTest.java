package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guards the routes of calls, and the fields of their answers. */
class CallRoutesTest {
  private final String address = "127.0.0.1:" + Loopback.freePort();
  private final HttpClient client = HttpClient.newHttpClient();
  private final Set<String> lines = new TreeSet<>();

  record State(Cell<Long> last) {}

  record Echo(long value) implements Command<Echoes, Long> {
    @Override
    public Long applyTo(Echoes machine, Moment at) {
      return value;
    }
  }

  static final class Echoes extends TableMachine<State, Echo, Long> {}

  @Test
  void keepsItsRoutesAndFields(@TempDir Path data) throws Exception {
    var settings = Settings.of(Map.of("development", true, "data", data, "status.listen", address));
    try (var replica = Replica.start(new Echoes(), settings)) {
      replica.whenReady().join();
      for (String path : List.of("/requests", "/groups/main/requests")) {
        note("GET", path, "");
        note("GET", path + "/openapi.json", "");
        note("POST", path + "/Echo", "{\"value\":1}");
        note("POST", path + "/Echo", "{}");
        note("POST", path + "/None", "{}");
      }
    }
    RecordedLines.check("calls-http.txt", lines);
  }

  private void note(String method, String path, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body));
    var answer = client.send(request.build(), BodyHandlers.ofString());
    String type = answer.headers().firstValue("Content-Type").orElseThrow();
    String route = method + " " + path;
    lines.add(route + ", body '" + body + "': " + answer.statusCode() + " " + type);
    // OpenAPI fixes the fields of its document.
    if (answer.body().startsWith("{") && !path.startsWith("/groups") && !path.endsWith(".json")) {
      lines.addAll(JsonFields.of(route, answer.body()));
    }
  }
}
