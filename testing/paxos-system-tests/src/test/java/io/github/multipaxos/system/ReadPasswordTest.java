package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The second password of the status port reads, and does nothing else. */
class ReadPasswordTest {
  private static final String FULL = "for-the-operators";
  private static final String READ = "for-support-staff";

  private final HttpClient client = HttpClient.newHttpClient();
  private final int port = Loopback.freePort();

  @TempDir Path directory;

  record State(Table<String, Long> credits) {}

  sealed interface Request {}

  record Add() implements Request, Command<Credits, Long> {
    @Override
    public Long applyTo(Credits credits, Moment at) {
      return credits.add();
    }
  }

  record Size() implements Request, Query<State, Integer> {
    @Override
    public Integer readFrom(State state, Moment at) {
      return state.credits().size();
    }
  }

  static final class Credits extends TableMachine<State, Request, Object> {
    long add() {
      return state().credits().merge("acme", 1L, Long::sum);
    }
  }

  private Replica<State, Request, Object> start(Map<String, Object> passwords) throws IOException {
    Map<String, Object> settings = new HashMap<>(passwords);
    settings.put("development", true);
    settings.put("data", directory.resolve("data"));
    settings.put("segment-bytes", "1m");
    settings.put("status.listen", "127.0.0.1:" + port);
    settings.put("status.changes", true);
    return Replica.start(new Credits(), Settings.of(settings));
  }

  private HttpRequest.Builder request(String path, String password) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .header("Authorization", "Bearer " + password);
  }

  private int get(String path, String password) throws Exception {
    return client.send(request(path, password).build(), BodyHandlers.discarding()).statusCode();
  }

  private HttpResponse<String> post(String path, String password) throws Exception {
    String type = "application/x-paxos";
    return client.send(
        request(path, password).header("Content-Type", type).POST(BodyPublishers.noBody()).build(),
        BodyHandlers.ofString());
  }

  @Test
  void showsStatusAndRowsAndChangesNothing() throws Exception {
    Path file = Files.writeString(directory.resolve("read"), "\uFEFF" + READ + "\r\n");
    try (var replica = start(Map.of("status.password", FULL, "status.read-password-file", file))) {
      replica.whenReady().join();

      for (String group : List.of("", "/groups/main")) {
        for (String path : List.of("/", "/status", "/members", "/tables", "/tables/credits/rows")) {
          assertThat(get(group + path, READ)).as(path).isEqualTo(200);
          assertThat(get(group + path, "neither-of-the-two")).as(path).isEqualTo(401);
        }
        for (String path : "/backup /snapshot /erase /transfer /members".split(" ", -1)) {
          HttpResponse<String> refusal = post(group + path, READ);
          assertThat(refusal.statusCode()).as(path).isEqualTo(403);
          assertThat(refusal.body()).contains("the read password only shows");
        }
      }
      assertThat(get("/tables/credits/row?key=acme", READ)).isEqualTo(404);
      replica.propose(new Add()).join();
      assertThat(get("/tables/credits/row?key=acme", READ)).isEqualTo(200);
      assertThat(post("/snapshot", FULL).statusCode()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "for-the-operators, hunter2, at least 12 characters",
    "for-the-operators, 'for-the-operators ', equals status.password",
    ", for-support-staff, restricts nobody"
  })
  void refusesOneThatWouldRestrictNobody(String full, String read, String problem) {
    Map<String, Object> passwords = new HashMap<>(Map.of("status.read-password", read));
    if (full != null) {
      passwords.put("status.password", full);
    }

    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(passwords))
        .withMessageContainingAll("status.read-password", problem)
        .withMessageNotContaining(read.strip());
  }
}
