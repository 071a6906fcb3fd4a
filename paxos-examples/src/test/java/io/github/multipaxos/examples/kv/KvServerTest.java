package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the command line of the server and its error messages. */
class KvServerTest {

  @TempDir private Path scratch;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void printsHelp() {
    int exitCode = run("--help");

    assertThat(exitCode).isZero();
    assertThat(err.toString()).isEmpty();
    assertThat(out.toString())
        .contains(
            "--id",
            "--members",
            "--data",
            "--port",
            "--bind",
            "--listen",
            "--cluster",
            "--durability")
        .contains("--timeout", "Exit codes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--id         | 4            | --id 4 is not one of --members 1=127.0.0.1:",
        "--id         | 0            | --id: expected a number of at least 1",
        "--id         | x            | --id: expected a whole number, was 'x'",
        "--members    | 1=127.0.0.1  | cannot parse member '1=127.0.0.1'; write id=host:port",
        "--members    | 1=a:1,1=b:2  | member 1 is listed twice",
        "--port       | 70000        | --port must be 0 to 65535, was 70000",
        "--listen     | ::1          | expected an address such as 10.0.0.1, 10.0.0.1:7001 or"
            + " [fd00::1]:7001",
        "--listen     | host:70000   | expected an address such as 10.0.0.1, 10.0.0.1:7001 or"
            + " [fd00::1]:7001",
        "--cluster    | a b          | cluster name must have 1 to 64 letters",
        "--durability | maybe        | expected fsync or unsafe-no-sync, was 'maybe'",
        "--timeout    | soon         | expected a duration such as 5s or 800ms, was 'soon'",
        "--timeout    | 500          | add a unit",
        "--timeout    | 0.001 s      | --timeout: operationTimeout must be at least one tick of 0.02s",
        "--snapshot-every | 256      | --snapshot-every must be at least 1KiB, was 256 bytes",
        "--bind       | 6379         | give the port with --port",
        "--segment-size | 2GiB       | --segment-size: segmentBytes must be",
        "--lease      | 10s          | --lease: leaseDuration must be zero (leases disabled)",
        "--timeout    | 1ms          | --timeout: operationTimeout must be at least one tick of 0.02s",
        "--max-clients | 0           | --max-clients: expected a number of at least 1",
        "--max-clients | 2000000000  | ; raise the limit, for example with ulimit -n",
        "--client-memory | 1MiB      | --client-memory must be at least 8MiB, was 1048576 bytes",
        "--client-memory | 900GiB    | --client-memory must be at most half of the heap",
        "--bind       | 0.0.0.0      | --bind 0.0.0.0 lets other machines connect; set a password and"
            + " the --tls-... options, or --trusted-network",
        "--tls-key-file | node.key   | TLS requires all of --tls-cert-file, --tls-key-file and"
            + " --tls-ca-cert-file",
        "--set | maxWatches=9        | does not apply to the Redis protocol",
        "--data | file:/volume       | --data: expected a path such as /volume, not a URL",
        "--set | password=word       | or the variable KV_PASSWORD",
        "--nonsense   | 1            | Unknown option"
      })
  void rejectsAnInvalidOptionWithOneLine(String option, String value, String message)
      throws IOException {
    int exitCode = runWith(option, value);

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines()).singleElement().asString().contains(message);
    assertThat(out.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "--set=password-file=, PAXOS_SERVE_PASSWORD, file",
    "--password-file=,     KV_PASSWORD,          file",
    "--data=,              KV_PASSWORD_FILE,     file",
    "--data=,              PAXOS_PASSWORDFILE,   file",
    "--data=,              PAXOS_PASSWORD,       variable",
    "--data=,              KV_PASSWORD,          variable"
  })
  void takesThePasswordOfTheFirstSource(String flag, String variable, String password)
      throws IOException {
    Path file = Files.writeString(scratch.resolve("password"), "file");
    String value = variable.endsWith("FILE") ? file.toString() : "variable";
    CommandLine line = KvServer.commandLine();
    line.parseArgs("--id=1", "--members=1=a:1", flag + file);

    ServerOptions options =
        line.<KvServer>getCommand().options(Map.of(variable, value, "PAXOS_DATA", "d"));

    assertThat(options.password().map(Secret::reveal)).contains(password);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "data=d;prod.opts                           | Unmatched argument",
        "data=d existing=true                       | its own --set",
        "election-timeout=2s status.password=secret | its own --set",
        "client.password=secret                     | the variable KV_PASSWORD"
      })
  void takesNoStrayWordIntoASetting(String words, String message) {
    String[] arguments = ("--set;" + words).split(";", 0);

    assertThatThrownBy(() -> KvServer.commandLine().parseArgs(arguments))
        .hasMessageContaining(message)
        .hasMessageNotContaining("secret");
  }

  @Test
  void refusesAValueWithSpacesThatHasNoQuotes() {
    assertThat(run("--members", "1=a:1,", "2=b:1")).isEqualTo(2);
    assertThat(run("--set", "tick=2s", "status.password", "secret")).isEqualTo(2);

    assertThat(err.toString()).contains("'2=b:1'", "in quotes").doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFF", "\uFFFD\uFFFD\uFFFD"})
  void readsAnEnvironmentFileAsWindowsSavesIt(String mark) throws IOException {
    CommandLine line = KvServer.commandLine();
    line.parseArgs("--id=1", "--members=1=a:1");
    Map<String, String> variables =
        Map.of(mark + "KV_PASSWORD", "word\r", "PAXOS_DATA", "\"/var/lib/kv\"\r");

    ServerOptions options = line.<KvServer>getCommand().options(variables);

    assertThat(options.password().map(Secret::reveal)).contains("word");
    assertThat(options.settings().path("data")).contains(Path.of("/var/lib/kv"));
  }

  @Test
  void readsAnOptionFileAsWindowsSavesIt() throws IOException {
    Path file = scratch.resolve("options");
    Files.writeString(
        file,
        "\uFEFF--id 1\r\n--data=\"/a b\"\r\n--members\r\n  '1 = a:1, 2=b:1'\r\n--snapshot-every='64 MB'"
            + " --upgrade-delay 5m --durability UNSAFE_NO_SYNC");

    CommandLine line = KvServer.commandLine();
    line.parseArgs("@" + file);
    ServerOptions options = line.<KvServer>getCommand().options(Map.of());

    assertThat(options.members()).hasToString("1=a:1,2=b:1");
    assertThat(options.settings().path("data")).contains(Path.of("/a b"));
    assertThat(options.config().snapshotBytes()).isEqualTo(64 << 20);
    assertThat(options.config().upgradeDelay()).hasMinutes(5);
    assertThat(FileLogOptions.DEFAULT.with(options.settings()).durability())
        .hasToString("UNSAFE_NO_SYNC");
  }

  @Test
  void rejectsADirectoryAsAnOptionFile() {
    assertThat(run("@" + scratch)).isEqualTo(2);
    assertThat(err.toString().lines())
        .containsExactly("kv-server: " + scratch + " is a directory; name a file");
  }

  @Test
  void callsAnUnknownHostThat() throws IOException {
    assertThat(runWith("--bind", "[")).isEqualTo(1);
    assertThat(err.toString()).contains("'[': unknown host; check --bind");
  }

  @Test
  void rejectsMissingOptions() {
    int exitCode = run("--id", "1");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .containsExactly("kv-server: --data is missing; give it, or set PAXOS_DATA");
  }

  @Test
  void reportsAnUnusableDirectoryInOneLine() throws IOException {
    Path file = Files.createFile(scratch.resolve("file"));

    int exitCode = runWith("--data", file.toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines()).singleElement().asString().contains(file.toString());
  }

  @Test
  void asksForAPasswordBeforeItStartsTheNode() throws IOException {
    int exitCode =
        run(
            "--id=1",
            "--members=" + Loopback.members(1),
            "--data=" + scratch.resolve("data"),
            "--port=0",
            "--status-port=0",
            "--status-bind=0.0.0.0");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .endsWith("; set PAXOS_STATUS_PASSWORD, or listen on 127.0.0.1");
    assertThat(scratch.resolve("data")).doesNotExist();
  }

  @Test
  void refusesToListenForMembersOnOtherMachinesWithoutTls() throws IOException {
    int exitCode = runWith("--members", "1=192.0.2.1:7000");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .contains("refuses to listen on 192.0.2.1:7000")
        .contains("set tls.cert-file, tls.key-file and tls.ca-cert-file, or trusted-network");
  }

  @Test
  void reportsAUsedClientPortInOneLine() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());

      int exitCode = runWith("--port", port);

      assertThat(exitCode).isEqualTo(1);
      assertThat(err.toString().lines()).singleElement().asString().contains(port);
    }
  }

  @Test
  void reportsAUsedMemberPortInOneLine() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());

      int exitCode = runWith("--members", "1=127.0.0.1:" + port);

      assertThat(exitCode).isEqualTo(1);
      assertThat(err.toString().lines()).singleElement().asString().contains(port);
    }
  }

  /** The port for clients is taken too, or a server that ignores the option would run for ever. */
  @Test
  void listensForMembersWhereItIsTold() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int exitCode =
          run(
              "--id=1",
              "--members=" + Loopback.members(1),
              "--data=" + scratch.resolve("data"),
              "--port=" + other.getLocalPort(),
              "--listen=127.0.0.1:" + taken.getLocalPort());

      assertThat(exitCode).isEqualTo(1);
      assertThat(err.toString()).contains("127.0.0.1:" + taken.getLocalPort());
    }
  }

  /** Runs the server with valid options, one of which is replaced. */
  private int runWith(String option, String value) throws IOException {
    Map<String, String> options = new TreeMap<>();
    options.put("--id", "1");
    options.put("--members", Loopback.members(1).toString());
    options.put("--data", scratch.resolve("data").toString());
    options.put("--port", "0");
    options.put("--set", "max-reconnect=50ms");
    options.put(option, value);
    List<String> args = new ArrayList<>();
    options.forEach((name, text) -> args.addAll(List.of(name, text)));
    return run(args.toArray(String[]::new));
  }

  private int run(String... args) {
    CommandLine commandLine = KvServer.commandLine();
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    return commandLine.execute(args);
  }
}
