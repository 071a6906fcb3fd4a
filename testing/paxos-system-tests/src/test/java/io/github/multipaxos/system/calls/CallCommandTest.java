package io.github.multipaxos.system.calls;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.calls.Credits.Request;
import io.github.multipaxos.system.calls.Credits.State;
import io.github.multipaxos.system.calls.Credits.TopUp;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The subcommands {@code requests} and {@code call}, and the commands of their guide. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CallCommandTest {
  private static final Path GUIDE = Path.of("../../docs/use/http.md");
  private static final String TOP_UP = "{\"tenant\":\"acme\",\"credit\":2.50}";

  private final int port = Loopback.freePort();
  private final int statusPort = Loopback.freePort();
  private Replica<State, Request, Object> replica;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "development",
            true,
            "data",
            data,
            "serve.http.listen",
            "127.0.0.1:" + port,
            "status.listen",
            "127.0.0.1:" + statusPort);
    replica = Replica.start(new Credits(), Settings.of(settings));
    replica.whenReady().join();
  }

  @AfterAll
  void stop() {
    replica.close();
  }

  @BeforeEach
  void clear() {
    assertThat(paxos(0, "call", "Clear")).isEqualTo("null");
  }

  private String paxos(int exitCode, String... words) {
    return paxosOn(port, exitCode, words);
  }

  private static String paxosOn(int port, int exitCode, String... words) {
    return paxosOn("127.0.0.1:" + port, exitCode, words);
  }

  /** Returns the output, or after a failure the errors. */
  static String paxosOn(String endpoint, int exitCode, String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        FileCommands.execute(
            Commands.paxos().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)),
            Stream.concat(Stream.of(words), Stream.of("--endpoint", endpoint))
                .toArray(String[]::new));
    assertThat(code).as(() -> out + " " + err).isEqualTo(exitCode);
    assertThat((code == 0 ? err : out).toString()).isEmpty();
    return (code == 0 ? out : err).toString().strip();
  }

  @Test
  void theCommandsOfTheGuideCreditOnce() throws IOException {
    assertThat(Files.readString(GUIDE))
        .contains(
            "paxos call TopUp '" + TOP_UP + "' --key acme:7f3a",
            "/requests/TopUp -H 'Idempotency-Key: acme:7f3a' --json '" + TOP_UP + "'");

    assertThat(paxos(0, "requests")).containsPattern("TopUp +command +\\{\"tenant\"");
    assertThat(paxos(0, "requests", "--json")).contains("\"name\":\"Balance\",\"kind\":\"query\"");
    assertThat(paxos(0, "call", "TopUp", TOP_UP, "--key", "acme:7f3a")).isEqualTo("\"2.50\"");
    try (Caller curl = new Caller(port)) {
      assertThat(curl.call("TopUp", TOP_UP, "Idempotency-Key: acme:7f3a").result())
          .isEqualTo("'2.50'");
    }
    assertThat(paxos(0, "call", "Balances")).isEqualTo("{\"acme\":\"2.50\"}");
  }

  @Test
  void aKeyIsTheOneThatJavaPasses() {
    String key = " \"Zo\u00eb\" 100%+\\ ";
    var topUp = new TopUp("acme", new BigDecimal("2.50"));
    replica.client().call(topUp, CallOptions.defaults().withKey(key, Duration.ofDays(1))).join();

    assertThat(paxos(0, "call", "TopUp", TOP_UP, "--key", key, "--retention", "7d"))
        .isEqualTo("\"2.50\"");
  }

  @Test
  void readsTheStandardInputAsEditorsSaveIt() {
    InputStream before = System.in;
    try {
      System.setIn(new ByteArrayInputStream(("\uFEFF" + TOP_UP + "\r\n").getBytes(UTF_8)));
      paxos(0, "call", "TopUp", "-");
      System.setIn(new ByteArrayInputStream(TOP_UP.getBytes(UTF_16LE)));
      assertThat(paxos(64, "call", "TopUp", "-")).contains("is not text in UTF-8");
    } finally {
      System.setIn(before);
    }
    assertThat(paxos(0, "call", "Balances")).isEqualTo("{\"acme\":\"2.50\"}");
  }

  @Test
  void theExitCodeSaysWhetherTheCommandMayBeApplied() throws IOException {
    assertThat(paxos(64, "call", "TopUp", "{\"tenant\":\"acme\"}")).contains("credit");
    assertThat(paxos(64, "call", "Top/Up?")).contains("'paxos requests'");
    assertThat(paxos(64, "call", "TopUp", TOP_UP.replace('a', '\uFFFD'))).contains("LC_ALL");
    assertThat(paxos(64, "call", "TopUp", TOP_UP, "--key", "")).contains("key");
    assertThat(paxos(75, "call", "TopUp", TOP_UP.replace("2.50", "0")))
        .endsWith("NOT_POSITIVE: a credit is positive");
    String problem = paxos(75, "call", "TopUp", TOP_UP.replace("2.50", "0"), "--json");
    assertThat(Files.readString(GUIDE)).contains(problem.substring(problem.indexOf('{')));
    assertThat(paxos(75, "call", "TopUp", TOP_UP.replace("acme", "waits"))).contains("after 7 s");
    assertThat(paxos(76, "call", "Write", "{\"length\":-1}")).isNotEmpty();
    assertThat(paxosOn(Loopback.freePort(), 69, "call", "Clear")).contains("cannot reach");
    assertThat(paxos(0, "call", "Balances")).isEqualTo("{}");
  }

  @Test
  void aBalancerWithoutMembersIsNoWrongEndpoint() throws Exception {
    try (ServerSocket balancer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var output =
          CompletableFuture.supplyAsync(
              () -> paxosOn(balancer.getLocalPort(), 69, "call", "Clear"));
      try (Socket caller = balancer.accept()) {
        caller
            .getOutputStream()
            .write("HTTP/1.1 502 No\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));

        assertThat(output.get()).contains("nothing was sent; retry");
      }
    }
  }

  @Test
  void namesTheSettingOrTheGroupThatIsMeant() {
    assertThat(paxosOn(statusPort, 64, "call", "Clear")).contains("serve.http.listen");
    assertThat(paxosOn(Loopback.freePort(), 69, "requests")).contains("serve.http.listen");
    assertThat(paxos(69, "status")).contains("that is the port for calls", "status.listen");
    assertThat(paxos(64, "call", "Clear", "--group", "eu")).contains("one of these: main");
    paxos(0, "call", "Clear", "--group", "Main");
  }
}
