package io.github.multipaxos.server.coordination;

import static io.github.multipaxos.server.coordination.Programs.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.server.RunningServer;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs the servers of a fleet in this process. */
class FleetTest {

  @TempDir private Path directory;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final HttpClient http = HttpClient.newHttpClient();

  private record Server(RunningServer running, URI page) {}

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable next : open) {
      next.close();
    }
  }

  private static ServerOptions read(Map<String, String> environment, String words)
      throws IOException {
    CommandLine line = CoordinationServer.commandLine();
    line.parseArgs(words.split(" +", 0));
    return line.<CoordinationServer>getCommand().options(environment);
  }

  private Server start(String words, String volume) throws IOException {
    Path data = Files.createDirectories(directory.resolve(volume));
    Files.writeString(data.resolve(".volume"), "");
    Map<String, String> variables =
        Map.of("PAXOS_DATA", data.toString(), "PAXOS_MAX_RECONNECT", "50ms");
    ServerOptions options = read(variables, words + " --port=0 --segment-size=1MiB");
    RunningServer running = CoordinationServer.prepare(options).start();
    open.push(running);
    return new Server(running, running.serveStatus(OperationsOptions.onPort(0).withChanges()));
  }

  private static String fleet(String template, int ordinal, int size) {
    return "--fleet-address=%s --fleet-self=lock-%s --fleet-size=%s"
        .formatted(template, ordinal, size);
  }

  private static Coordination connect(Server server) {
    return Coordination.over(
        RemoteClient.builder(CoordinationService.SERVICE)
            .seeds("127.0.0.1:" + server.running().port())
            .stayWithFirstSeed()
            .options(ClientOptions.defaults().withTimeout(Programs.MAX_WAIT))
            .start());
  }

  private String get(Server server, String path) throws Exception {
    return send(HttpRequest.newBuilder(server.page().resolve(path)));
  }

  private String post(Server server, String path, String words) throws Exception {
    return send(
        HttpRequest.newBuilder(server.page().resolve(path))
            .header("Content-Type", "application/x-paxos")
            .POST(HttpRequest.BodyPublishers.ofString(words)));
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> answer = http.send(request.build(), BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }

  private void awaitAnswer(Server server, String path, String... parts) {
    eventually().untilAsserted(() -> assertThat(get(server, path)).contains(parts));
  }

  @Test
  void adoptsTheDirectoryOfALoneServer() throws Exception {
    String template = Loopback.fleetAddress(3);
    Server lone = start("--id=1 --members=1=" + template.replace("{}", "0"), "a");
    try (Coordination client = connect(lone)) {
      client.config(Codec.strings()).put("key", "value").join();
    }
    lone.running().close();

    Server server = start(fleet(template, 0, 1), "a");

    awaitAnswer(server, "ready", "200 ready");
    awaitAnswer(
        server,
        "metrics",
        "paxos_config_entries{cluster=\"coordination\",node=\"1\"} 1.0",
        "paxos_fleet_grants_total{cluster=\"coordination\",node=\"1\"} 0.0");
    assertThat(get(server, "status")).contains("\"role\":", "\"slots\":", "\"tables\":");
    assertThat(get(server, "members")).containsPattern("1 +voter +this node");
  }

  @Test
  void isLiveAndSaysWhyItIsNotReadyWhileItWaits() throws Exception {
    Server server = start(fleet(Loopback.fleetAddress(3), 1, 3), "a");

    assertThat(get(server, "live")).startsWith("200");
    awaitAnswer(server, "ready", "503 not ready", "waits to found", "do not answer");
    assertThat(get(server, "status")).startsWith("200").contains("NOT_JOINED");
    assertThat(get(server, "members")).startsWith("200");
    assertThat(server.running().failure()).isNotDone();
  }

  @Test
  @Tag("full")
  void replacesAMemberThatHasLostItsVolume() throws Exception {
    String template = Loopback.fleetAddress(3);
    Server first = start(fleet(template, 0, 3), "a");
    Server second = start(fleet(template, 1, 3), "b");
    Server third = start(fleet(template, 2, 3), "c");
    Stream.of(first, second, third).forEach(it -> awaitAnswer(it, "ready", "200 ready"));
    try (Coordination client = connect(third)) {
      client.config(Codec.strings()).put("key", "value").join();
    }

    third.running().close();
    Server anew = start(fleet(template, 2, 3), "empty");

    awaitAnswer(anew, "ready", "200 ready");
    try (Coordination client = connect(anew)) {
      assertThat(client.config(Codec.strings()).get("key").join()).isPresent();
    }
    assertThat(get(anew, "members")).containsPattern("[1-9]0003 +voter +this node");
    assertThat(get(anew, "metrics")).contains("node=\"3\"").doesNotContain("0003\"");
    assertThat(get(first, "metrics") + get(second, "metrics"))
        .containsPattern("paxos_fleet_grants_total\\S+ [1-9]");
    eventually()
        .untilAsserted(
            () ->
                assertThat(
                        post(first, "transfer", "3")
                            + post(second, "transfer", "3")
                            + post(anew, "transfer", "3"))
                    .containsPattern("200 node [1-9]0003 leads"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a-{}:7001 | a-1   | --fleet-size=3 --id=2          | 2 | --id contradicts --fleet-address",
        "a-{}:7001 | a-1   | --fleet-size=3 --members=1=a:1 | 2 | --members contradicts",
        "a-{}:7001 | a-1   | --fleet-size=3 --existing      | 2 | --existing contradicts",
        "a-{}:7001 | a-1   | --fleet-size=3 --witness       | 2 | --witness contradicts",
        "a-{}:7001 | a-1   | --port=0                       | 2 | either --fleet-size or",
        "a-{}:7001 | a-1   | --fleet-size=3 --fleet-size-file=f | 2 | either --fleet-size or",
        "a-{}:7001 | a-1   | --fleet-size=0                 | 2 | --fleet-size: expected a number",
        "a-{}:7001 | a     | --fleet-size=3                 | 2 | --fleet-self: expected the name",
        "a-{}:7001 | b-1   | --fleet-size=3                 | 2 | does not fit the address",
        "a:7001    | a-1   | --fleet-size=3                 | 2 | --fleet-address: expected an address",
        "a-{}      | a-1   | --fleet-size=3                 | 2 | write host:port",
        "a-{}:7001 | a-1   | --fleet-size-file=absent       | 1 | the size file",
        "a-{}:7001 | a-1   | --fleet-size=3                 | 1 | no file .volume"
      })
  void refusesAMistakeInOneLineBeforeItStoresAnything(
      String address, String self, String more, int exitCode, String message) {
    StringWriter err = new StringWriter();
    String line =
        "--data=%s --fleet-address=%s --fleet-self=%s %s".formatted(directory, address, self, more);

    assertThat(
            CoordinationServer.commandLine()
                .setErr(new PrintWriter(err))
                .execute(line.split(" ", 0)))
        .isEqualTo(exitCode);
    assertThat(err.toString().lines()).singleElement().asString().contains(message);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void tellsClientsThePortsOfMembersThatShareAMachine() throws IOException {
    ClientPort apart = new ClientPort(read(Map.of(), "--data=d " + fleet("lock-{}:7001", 1, 3)));
    ClientPort together = new ClientPort(read(Map.of(), "--data=d " + fleet("a:700{}", 1, 3)));

    assertThat(apart.port()).isEqualTo(7101);
    assertThat(apart.addresses()).isEmpty();
    assertThat(together.port()).isEqualTo(7101);
    assertThat(together.addresses()).startsWith("1=a:7100,2=a:7101,3=a:7102,4=a:7103,");
  }

  @ParameterizedTest
  @CsvSource({
    "lock-{}-0:7001, lock-2-0",
    "lock-{}-a:7001, LOCK-2-a",
    "127.0.0.1{}:7001, 127.0.0.12"
  })
  void readsItsNameByTheAddressAsTheHostDoes(String address, String self) throws IOException {

    assertThat(
            read(
                    Map.of(),
                    "--data=d --fleet-size=3 --fleet-address=%s --fleet-self=%s"
                        .formatted(address, self))
                .self())
        .hasToString("3=" + address.replace("{}", "2"));
  }
}
