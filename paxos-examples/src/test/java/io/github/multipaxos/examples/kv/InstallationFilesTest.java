package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParseResult;

/**
 * Compares the files with which operators install the server with the server: it accepts their
 * options, listens on their ports and answers their probes.
 */
class InstallationFilesTest {

  private static final Path DOCS = Path.of("../docs");
  private static final Pattern POD = Pattern.compile("(?m)^ *(kv-\\d): (--.+)$");
  private static final Pattern ARGUMENT = Pattern.compile("(?m)^ {12}- (--\\S+)$");
  private static final Pattern PORT = Pattern.compile("- name: (\\w+)\\s+containerPort: (\\d+)");
  private static final Pattern PROBE = Pattern.compile("path: (/\\w+)\\s+port: (\\w+)");

  private final String manifest = read("operations/kubernetes.yml");

  private static String read(String file) {
    try {
      return Files.readString(DOCS.resolve(file));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the second group of each match by the first. */
  private static Map<String, String> find(Pattern pattern, String text) {
    Map<String, String> found = new TreeMap<>();
    for (MatchResult match : pattern.matcher(text).results().toList()) {
      found.put(match.group(1), match.group(2));
    }
    return found;
  }

  /** Parses a command line. Fails if the server does not know an option. */
  private static ParseResult parse(List<String> arguments) {
    return KvServer.commandLine().parseArgs(arguments.toArray(String[]::new));
  }

  private ParseResult parsePod(String options) {
    List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
    ARGUMENT.matcher(manifest).results().forEach(it -> arguments.add(it.group(1)));
    return parse(arguments);
  }

  @Test
  void startEachPodWithOptionsThatTheServerAccepts() {
    Map<String, String> pods = find(POD, manifest);
    Map<String, String> ports = find(PORT, manifest);

    assertThat(pods).hasSize(3);
    assertThat(manifest).contains("\"@/etc/kv/$(POD_NAME)\"", "replicas: 3\n");
    pods.forEach(
        (pod, options) -> {
          ParseResult parsed = parsePod(options);
          int id = Integer.parseInt(parsed.matchedOptionValue("--id", ""));
          Members members = Members.parse(parsed.matchedOptionValue("--members", ""));
          Member self = members.get(NodeId.of(id)).orElseThrow();

          assertThat(self.host()).isEqualTo(pod + ".kv");
          assertThat(ports)
              .containsEntry("members", "" + self.port())
              .containsEntry("status", parsed.matchedOptionValue("--status-port", ""))
              .containsEntry("clients", defaultOf("--port"));
        });
  }

  private static String defaultOf(String option) {
    return KvServer.commandLine().getCommandSpec().findOption(option).defaultValue();
  }

  @Test
  void startAPodWithAnEmptyVolumeUnderANewId() {
    ParseResult parsed = parsePod(find(POD, read("operate/deploying.md")).get("kv-2"));

    assertThat(parsed.hasMatchedOption("--join")).isTrue();
    assertThat(parsed.matchedOptionValue("--id", "")).isEqualTo("4");
  }

  @Test
  void startAServiceWithOptionsThatTheServerAccepts(@TempDir Path directory) throws IOException {
    String unit = read("operations/kv-server.service");
    String command = unit.replaceFirst("(?s).*\nExecStart=\\S+ [^\n]*\\.jar ([^\n]+)\n.*", "$1");
    Path options = Files.writeString(directory.resolve("options"), exampleOptions());

    ParseResult parsed = parse(List.of(command.replaceFirst("@\\S+", "@" + options).split(" ")));

    assertThat(parsed.matchedOptionValue("--id", "")).isEqualTo("1");
    assertThat(unit).contains("\nStateDirectory=kv-server\n");
    assertThat("" + parsed.matchedOptionValue("--data", null)).startsWith("/var/lib/kv-server/");
  }

  /** Returns the example of an options file on the page about operations. */
  private static String exampleOptions() {
    return read("operate/operations.md").replaceFirst("(?s).*\n```\n(--id[^`]+)\n```\n.*", "$1");
  }

  @Test
  void neverFoundAClusterByThemselves() {
    assertThat(read("operations/Containerfile")).contains("\nENV KV_BOOTSTRAP=false\n");
    assertThat(read("operations/kv-server.service")).contains("\nEnvironment=KV_BOOTSTRAP=false\n");
    assertThat(manifest).containsPattern("name: KV_BOOTSTRAP.*\n +value: \"false\"\n");
  }

  @Test
  void exposeThePortsOfTheServer() {
    String ports = String.join(" ", find(PORT, manifest).values().stream().sorted().toList());

    assertThat(read("operations/Containerfile")).contains("\nEXPOSE " + ports + "\n");
  }

  @Test
  void probePathsThatTheServerAnswers(@TempDir Path data) throws Exception {
    Map<String, String> probes = find(PROBE, manifest);
    KvNode.Settings settings =
        new KvNode.Settings("test", 1, Loopback.members(1), PaxosConfig.builder().build());
    try (KvNode node =
            KvNode.start(
                settings,
                FileLog.in(data, FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)),
                NettyTransport.create(
                    NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build()),
                event -> {});
        OperationsServer server = node.serveStatus(OperationsOptions.onPort(0))) {
      assertThat(probes).containsOnlyKeys("/live", "/ready").containsValue("status");
      for (String path : probes.keySet()) {
        URI probe = server.page().resolve(path);
        int status =
            HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(probe).build(), BodyHandlers.discarding())
                .statusCode();
        assertThat(status).as(path).isIn(200, 503);
      }
    }
  }
}
