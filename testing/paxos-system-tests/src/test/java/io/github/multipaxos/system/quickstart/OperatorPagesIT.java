package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the settings and the commands of the pages for operators against a fleet of three. */
@Tag("full")
@DisabledOnOs(OS.WINDOWS)
class OperatorPagesIT {

  private static final String DEPLOYING = "docs/operate/deploying.md";
  private static final String MONITORING = "docs/operate/operations.md";
  private static final String DATA = "docs/operate/data.md";
  private static final String ERASE = "docs/operate/erase.md";
  private static final Pattern OWN_BLOCK =
      Pattern.compile("run by: OperatorPagesIT -->\\s*```sh\\n(.*?)```", Pattern.DOTALL);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Defines the command as its page says, with the classes of this build in place of the jar. */
  private static final String PAXOS =
      "paxos() { \"$JAVA\" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s \"$@\"; }\n"
          .formatted(PaxosCommand.class.getName());

  private final String address = Loopback.fleetAddress(3);
  private final List<String> statusPorts =
      Stream.generate(OperatorPagesIT::freeAddress).limit(3).toList();
  private final Map<Integer, Replica<State, Deposit, Long>> hosts = new TreeMap<>();

  @TempDir private Path directory;

  record State(Table<String, Long> balances) {}

  record Deposit(String account, long amount) {}

  static final class Bank extends TableMachine<State, Deposit, Long> {
    @Override
    public String name() {
      return "bank";
    }

    @Override
    public Long apply(Deposit it, Moment at) {
      return state().balances().merge(it.account(), it.amount(), Math::addExact);
    }
  }

  @AfterEach
  void stopHosts() {
    hosts.values().forEach(Replica::close);
  }

  @Test
  @Timeout(600)
  void aFleetAnswersTheCommandsAndReplacesALostVolume() throws Exception {
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      start(ordinal, prepare("first-" + ordinal), "");
    }
    awaitReady();
    hosts.get(0).propose(new Deposit("ann", 50), PATIENCE).join();
    hosts.get(0).propose(new Deposit("joanna", 1), PATIENCE).join();

    assertThat(run(MONITORING, 0)).startsWith(firstLine(MONITORING));
    assertThat(run(DATA, 0)).contains("\"account\":\"ann\"").doesNotContain("joanna");
    run(DATA, 1);
    assertThat(directory.resolve("bank.jsonl"))
        .content()
        .contains("{\"table\":\"balances\",\"key\":\"ann\",\"value\":50}");
    assertThat(run(ERASE, 0)).contains(firstLine(ERASE).replaceFirst("\\d+$", ""));
    assertThat(run("docs/reference/status-port.md", 0)).contains("[1, 2, 4]");

    hosts.get(2).close();
    Path empty = prepare("second-2");
    Files.move(empty.resolve(".volume"), directory.resolve("mark"));
    assertThatIOException().isThrownBy(() -> start(2, empty, "")).withMessageContaining(".volume");
    Files.move(directory.resolve("mark"), empty.resolve(".volume"));
    start(2, empty, "bootstrap=false\n");
    awaitReady();

    assertThat(hosts.get(2).node().details().identity().node()).hasToString("10003");
    assertThat(hosts.get(2).read(state -> state.balances().get("ann")).join()).isEqualTo(50);
    run("docs/operate/zones.md", 0);
  }

  @Test
  void theStatusPortTakesTheSettingsOfItsPages() throws Exception {
    Path password = Files.writeString(directory.resolve("password"), "for the operators\n");
    List<String> blocks = QuickStart.blocks(MONITORING, "properties");
    String remote =
        (blocks.get(1) + blocks.get(2) + blocks.get(3))
            .replace("/etc/bank/status-password", password.toString());
    SSLContext context = SSLContext.getDefault();

    var local = OperationsOptions.from(read(blocks.get(0))).orElseThrow();
    var open = OperationsOptions.from(read(remote), Optional.of(() -> context)).orElseThrow();

    assertThat(local.listen().getAddress().isLoopbackAddress()).isTrue();
    assertThat(open.password()).contains("for the operators");
    assertThat(open.tls()).isPresent();
    assertThat(open.allowsChanges()).isTrue();
  }

  @Test
  void theStatusPortOpensInCode() throws Exception {
    Path data = prepare("alone");
    start(0, data, "");
    var node = hosts.get(0).node();
    int port = Loopback.freePort();

    OperationsServer status =
        OperationsServer.start(node, OperationsOptions.onPort(port).withData(data));

    try (status) {
      assertThat(shell("curl " + status.page().resolve("/metrics"))).contains("disk_free_bytes");
    }
  }

  /** Runs the commands that prepare a machine, and returns its data directory. */
  private Path prepare(String name) throws Exception {
    Path data = Files.createDirectory(directory.resolve(name));
    shell(onMachine(QuickStart.block(DEPLOYING, "sh"), data));
    return data;
  }

  private static String onMachine(String text, Path data) {
    return text.replace("/etc/bank/size", data + ".size").replace("/var/lib/bank", data.toString());
  }

  private void start(int ordinal, Path data, String more) throws IOException {
    String settings =
        onMachine(QuickStart.block(DEPLOYING, "properties"), data)
            .replace("bank-{}:7001", address)
            .replace("bank-0", "bank-" + ordinal)
            .replace("0.0.0.0:7101", freeAddress())
            .replace("127.0.0.1:8081", statusPorts.get(ordinal));
    String patient = "segment-bytes=1m\nelection-timeout=5s\noperation-timeout=2m\n";
    String all = settings + QuickStart.block(ERASE, "properties") + patient + more;
    hosts.put(ordinal, Replica.start(new Bank(), read(all)));
  }

  private Settings read(String text) throws IOException {
    return Settings.read(Files.writeString(directory.resolve("server.properties"), text), "");
  }

  private void awaitReady() {
    await()
        .atMost(PATIENCE)
        .until(
            () -> hosts.values().stream().allMatch(it -> it.node().details().health().isReady()));
  }

  private static String firstLine(String page) throws IOException {
    return QuickStart.block(page, "text").strip().lines().findFirst().orElseThrow();
  }

  /** Runs one of the blocks of commands that name this test on the first machine. */
  private String run(String page, int block) throws Exception {
    String text = Files.readString(QuickStart.root().resolve(page));
    String commands = OWN_BLOCK.matcher(text).results().toList().get(block).group(1);
    return shell(
        onMachine(commands, directory.resolve("first-0"))
            .replace("localhost:8081", statusPorts.get(0)));
  }

  private String shell(String commands) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", PAXOS + commands).directory(directory.toFile());
    Map<String, String> variables = builder.environment();
    variables.put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    variables.put("PAXOS_ENDPOINT", statusPorts.get(0));
    variables.put("no_proxy", "*");
    try (Site site = Site.in(directory)) {
      Child shell = site.launch("shell", builder);
      assertThat(shell.awaitExit()).as("%s%s", commands, shell.output()).isZero();
      return shell.output();
    }
  }

  private static String freeAddress() {
    return "127.0.0.1:" + Loopback.freePort();
  }
}
