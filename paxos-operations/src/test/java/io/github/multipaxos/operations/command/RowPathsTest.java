package io.github.multipaxos.operations.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.text.OptionFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key reaches the member as it was typed, or not at all. */
class RowPathsTest {

  @Test
  void aKeyIsNeverAFileOfOptions(@TempDir Path directory) throws IOException {
    String file = "@" + Files.writeString(directory.resolve("ann"), "bob");

    for (List<String> words :
        List.of(List.of("get", "users", file), List.of("scan", "users", "--from", "@@ann"))) {
      String[] quoted = PaxosCommand.quoteUsersWords(words.toArray(String[]::new));

      assertThat(OptionFiles.expand(List.of(quoted))).isEqualTo(words);
    }
  }

  @Test
  void anOlderMemberPrintsNoOtherFormat() throws Exception {
    String refusal = "a parameter is unknown; this path takes key\n";
    try (ServerSocket older = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<Void> answer =
          new FutureTask<>(
              () -> {
                try (Socket client = older.accept()) {
                  var request =
                      new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                  assertThat(request.lines().takeWhile(it -> !it.isEmpty()).toList().get(0))
                      .contains("format=csv");
                  String head = "HTTP/1.1 400 Bad Request\r\nContent-Length: " + refusal.length();
                  client.getOutputStream().write((head + "\r\n\r\n" + refusal).getBytes(UTF_8));
                }
                return null;
              });
      new Thread(answer).start();
      Terminal terminal = new Terminal();

      assertThat(
              terminal.run(
                  "get",
                  "users",
                  "ann",
                  "--format=csv",
                  "--endpoint=127.0.0.1:" + older.getLocalPort()))
          .isEqualTo(64);

      answer.get();
      assertThat(terminal.out()).isEmpty();
      assertThat(terminal.err()).contains("a release without --format");
    }
  }

  @Test
  void aKeyThatTheLocaleHasDamagedIsRefused() {
    assertThatThrownBy(() -> RowPaths.path("users", "row", Map.of("key", "Ren\uFFFDe")))
        .hasMessageContaining("LC_ALL");
  }
}
