package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.text.parse.Values;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Compares the files with which operators install the server with the server: it accepts their
 * options, listens on their ports and answers their probes.
 */
class InstallationFilesTest {

  private static final Path DOCS = Path.of("../docs");
  private static final Pattern VARIABLE =
      Pattern.compile("name: ((?:PAXOS|KV)_\\w+).*\n +value: \"?([^\"\n]+)");
  private static final Pattern PORT = Pattern.compile("- name: (\\w+)\\s+containerPort: (\\d+)");
  private static final Pattern PROBE = Pattern.compile("path: (/\\w+), port: (\\w+)");

  private final String manifest = read("../deploy/kubernetes.yml");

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

  /** Returns the variables of the pod kv-2, without TLS. */
  private Map<String, String> variablesOfAPod(Path directory) throws IOException {
    Map<String, String> variables = find(VARIABLE, manifest);
    variables.keySet().removeIf(it -> it.contains("TLS"));
    variables.put("PAXOS_TRUSTED_NETWORK", "true");
    variables.put("PAXOS_FLEET_SELF", "kv-2");
    variables.put("PAXOS_STATUS_PASSWORD", "for the operators");
    variables.replace(
        "PAXOS_FLEET_SIZE_FILE", Files.writeString(directory.resolve("size"), "3").toString());
    return variables;
  }

  private static ServerOptions optionsOf(Map<String, String> variables) throws IOException {
    CommandLine line = KvServer.commandLine();
    line.parseArgs();
    return line.<KvServer>getCommand().options(variables);
  }

  @Test
  void leaveItToTheOperatorWhetherEmptyPodsFoundACluster(@TempDir Path directory)
      throws IOException {
    Map<String, String> variables = variablesOfAPod(directory);
    assertThat(bootstrapOf(variables)).isEmpty();

    variables.put("KV_BOOTSTRAP", "false");
    assertThat(bootstrapOf(variables)).contains(false);
  }

  private static Optional<Boolean> bootstrapOf(Map<String, String> variables) throws IOException {
    return optionsOf(variables).settings().get("bootstrap", Values::bool);
  }

  @Test
  void keepTheCountersOfTheJvmOffTheDisk() {
    String option = "-XX:\\+PerfDisableSharedMem";

    assertThat(manifest).containsPattern("JDK_JAVA_OPTIONS.*\n +value: \"" + option);
    assertThat(read("../deploy/Containerfile")).containsPattern("\nENTRYPOINT .*" + option);
    assertThat(read("../deploy/kv-server.service")).containsPattern("\nExecStart=.*" + option);
  }

  @Test
  void startEachPodWithVariablesThatTheServerAccepts(@TempDir Path directory) throws IOException {
    Map<String, String> variables = variablesOfAPod(directory);

    ServerOptions options = optionsOf(variables);

    assertThat(options.self().address()).isEqualTo("kv-2.kv:7001");
    assertThat(find(PORT, manifest))
        .containsEntry("members", "" + options.self().port())
        .containsEntry("clients", "" + Options.clients(options).port())
        .containsEntry("status", variables.get("PAXOS_STATUS_LISTEN").replace("0.0.0.0:", ""));
    assertThat(manifest).contains("size: \"3\"", "replicas: 3 ");
  }

  @Test
  void startAServiceWithOptionsThatTheServerAccepts(@TempDir Path directory) throws IOException {
    String unit = read("../deploy/kv-server.service");
    String command = unit.replaceFirst("(?s).*\nExecStart=\\S+ [^\n]*\\.jar ([^\n]+)\n.*", "$1");
    Path options = Files.writeString(directory.resolve("options"), exampleOptions());

    ParseResult parsed = parse(List.of(command.replaceFirst("@\\S+", "@" + options).split(" ")));

    assertThat(parsed.matchedOptionValue("--id", "")).isEqualTo("1");
    assertThat(unit).contains("\nStateDirectory=kv-server\n");
    assertThat("" + parsed.matchedOptionValue("--data", null)).startsWith("/var/lib/kv-server/");
  }

  /** Returns the example of an options file on the page about installing the server. */
  private static String exampleOptions() {
    return read("../paxos-examples/README.md")
        .replaceFirst("(?s).*```properties\n([^`]+)\n *```.*", "$1")
        .stripIndent();
  }

  @Test
  void exposeThePortsOfTheServer() {
    String ports = String.join(" ", find(PORT, manifest).values().stream().sorted().toList());

    assertThat(read("../deploy/Containerfile")).contains("\nEXPOSE " + ports + "\n");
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
