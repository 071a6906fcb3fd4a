package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the command every kind of address, password and answer. */
class EndpointTest {

  @TempDir private Path directory;
  private final Terminal terminal = new Terminal();

  @ParameterizedTest
  @CsvSource({
    "Host-A:8081, http://Host-A:8081/",
    "host_a.:8081, http://host_a.:8081/",
    "[fe80::1%br-0]:8081, http://[fe80::1%br-0]:8081/",
    "[::1], http://[::1]:80/",
    "HTTPS://me:p@ss/word@host/status, https://host:443/"
  })
  void readsTheAddressesOfMembersAndUrls(String given, String expected) throws Exception {
    assertThat(EndpointAddress.parse(given, false)).hasToString(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Host-A:1, http://Host-A:1/live",
    "localhost.:1, http://127.0.0.1:1/live",
    "[0:0:0:0:0:0:0:1]:1, http://[::1]:1/live",
    "[fe80::1%7]:1, http://[fe80:0:0:0:0:0:0:1%7]:1/live"
  })
  void writesUrlsThatTheHttpClientTakes(String given, String expected) throws Exception {
    assertThat(EndpointAddress.parse(given, false).resolve("/live", true)).hasToString(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b:1", "a:99999", "a:x", "ftp://a:1", "http://me:hunter2@:1"})
  void refusesWhatIsNoAddress(String address) {
    assertThat(terminal.run("status", "--endpoint", address)).isEqualTo(64);
    assertThat(terminal.err()).startsWith("--endpoint must look like").doesNotContain("hunter2");
  }

  @Test
  void refusesAPortWithoutAHost() {
    assertThatThrownBy(() -> EndpointAddress.parse("8081", false))
        .hasMessageStartingWith("--endpoint must look like");
  }

  @Test
  void printsNoPasswordThatIsGivenAsAnArgument() {
    assertThat(terminal.run("status", "--password", "hunter2")).isEqualTo(64);
    assertThat(terminal.err()).contains("'--password'").doesNotContain("hunter2");
  }

  @Test
  void saysThatAHostIsUnknown() {
    // A zone that does not exist fails like an unknown name, without a name server.
    assertThat(terminal.run("status", "--endpoint", "me:hunter2@[::1%no_such]:1")).isEqualTo(69);
    assertThat(terminal.err()).contains("unknown host").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "'ten-chars!  ', 'ten-chars!  ', 0",
    "'ten-chars!  ', 'ten-chars!', 0",
    "'ten-chars!  ', 'ten-chars!   ', 0",
    "'ten-chars!  ', ' ten-chars!', 77",
    "'elevenchars\n', 'elevenchars', 0",
    "'twelve-chars', 'twelve-chars  ', 0"
  })
  void spacesAtTheEndAreNoPartOfAPassword(String own, String sent, int code) throws Exception {
    OperationsOptions options =
        new OperationsOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.of(own));
    Path file = Files.writeString(directory.resolve("password"), sent + "\n");
    try (Total.Cluster cluster = Total.cluster(1);
        OperationsServer node = OperationsServer.start(cluster.node(1), options.withChanges())) {
      cluster.node(1).propose(7L).join();

      assertThat(terminal.ask(node, "snapshot", "--password-file", file)).isEqualTo(code);
    }
  }

  @Test
  void sendsEveryPasswordThatTheServerTakes() throws Exception {
    try (Total.Cluster cluster = Total.cluster(1)) {
      for (String password : List.of("ends with a newline\n", "costs-12-€-in-Köln")) {
        OperationsOptions options =
            new OperationsOptions(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.of(password));
        Path right = directory.resolve("right");
        Files.writeString(right, Character.toString(0xFEFF) + password + "\r\n");
        Path wrong = Files.writeString(directory.resolve("wrong"), "€" + password);
        try (OperationsServer node = OperationsServer.start(cluster.node(1), options)) {
          assertThat(terminal.ask(node, "members", "--password-file", right)).isZero();
          assertThat(terminal.ask(node, "members", "--password-file", wrong)).isEqualTo(77);
          assertThat(terminal.err()).doesNotContain(password.strip());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-ERR unknown command 'Authorization:' hunter2\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: hunter2\r\n\r\n",
        "HTTP/1.1 404 Not Found\r\nContent-Length: 7\r\n\r\nhunter2"
      })
  void saysThatSomethingElseAnswers(String answer) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Socket> answered = CompletableFuture.supplyAsync(() -> say(server, answer));
      int code = terminal.run("members", "--endpoint", "localhost:" + server.getLocalPort());
      answered.join().close();

      assertThat(code).as(terminal.err()).isEqualTo(69);
      assertThat(terminal.out() + terminal.err()).doesNotContain("hunter2");
    }
  }

  private static Socket say(ServerSocket server, String answer) {
    try {
      Socket client = server.accept();
      assertThat(client.getInputStream().read()).isEqualTo('G');
      client.getOutputStream().write(answer.getBytes(UTF_8));
      return client;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
