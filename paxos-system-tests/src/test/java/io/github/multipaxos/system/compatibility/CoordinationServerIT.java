package io.github.multipaxos.system.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.command.file.FileCommands;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards what scripts see of a coordination server: its exit codes, variables, tables and metrics,
 * and the subcommands of paxos that are its clients.
 */
@Tag("full")
class CoordinationServerIT {

  static final String JAR = "paxos-server/target/coordination-server.jar";

  private static final String PASSWORD = "a long password";
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private final List<String> server = new ArrayList<>();
  private final List<String> paxos = new ArrayList<>();
  private String address = "";

  @Test
  void keepsItsExitCodesFieldsAndMetrics() throws Exception {
    Files.writeString(directory.resolve("password"), PASSWORD);
    try (Jars jars = new Jars(directory)) {
      Child member = jars.start(JAR, Map.of("PAXOS_PASSWORD", PASSWORD), options("data"));
      Child unmounted = jars.start(JAR, Map.of("PAXOS_BOOTSTRAP", "false"), options("empty"));
      Matcher ready = jars.awaitReady(member);
      address = "127.0.0.1:" + ready.group(1);
      ClientOptions options = ClientOptions.defaults().withTtl(LONG).withTimeout(LONG);
      try (Coordination client =
          Coordination.connect(
              it -> it.seeds(address).password(Secret.of(PASSWORD)).options(options))) {
        fill(client);
        askForEntries();
        askForLocks();
        readStatus(URI.create(ready.group(2)));
      }
      exitInThisJvm("cannot start", options("data")); // the directory is in use
      exitInThisJvm("wrong arguments", "--nonsense");
      exitInThisJvm("--help", "--help");
      exit(member.terminate(), "terminated");
      exit(unmounted.awaitExit(), "$PAXOS_BOOTSTRAP is false and the directory is empty");
    }
    paxos.addAll(Commands.paxos("unreachable", "locks", "--servers=" + address, "--timeout=50ms"));

    assertAll(
        () -> RecordedLines.check("coordination-server.txt", server),
        () -> RecordedLines.check("paxos-on-servers.txt", paxos));
  }

  /** Leaves a leader, a waiter and a transaction in doubt, so that every list has an element. */
  private static void fill(Coordination client) {
    client.election("cron").campaign("a:1", grant -> {});
    until(() -> client.election("cron").leader().join().isPresent());
    var unused = client.lock("cron").acquire(Duration.ofHours(1));
    until(() -> client.locks("cron").join().get(0).waiterCount() == 1);
    client.config(Codec.strings()).put("xa/open/tx/1", "1 commit 1000 a:5f0c1e7a92b4:P").join();
  }

  private void askForEntries() throws Exception {
    ask("written", "config put", "key", "value");
    ask("another version", "config put", "key", "value", "--if-version=0");
    ask("the lock is not held", "config put", "key", "value", "--if-held=" + Long.MAX_VALUE);
    ask("found", "config get", "key");
    ask("listed", "config list");
    ask("deleted", "config delete", "key");
    ask("no such key", "config delete", "key");
    ask("no such key", "config get", "key");
    ask("wrong arguments", "config get");
    ask("listed", "in-doubt");
  }

  private void askForLocks() throws Exception {
    ask("listed", "locks");
    ask("somebody leads", "elect", "cron");
    ask("nobody leads", "elect", "other");
    paxos.addAll(
        Commands.paxos(
            "$PAXOS_PASSWORD is set for the server",
            "locks",
            "--servers=" + address,
            "--timeout=1m"));
    lock("the lock is held", "cron", "--wait=0", "--", "true");
    lock("no such program", "other", "--", directory.resolve("missing").toString());
    lock(
        "the command gets $PAXOS_LOCK_TOKEN, $PAXOS_LOCK_NAME and $PAXOS_SERVERS, and exits with 5",
        "billing",
        "--",
        "sh",
        "-c",
        "[ \"$PAXOS_LOCK_TOKEN\" -gt 0 ] && [ \"$PAXOS_LOCK_NAME $PAXOS_SERVERS\" = \"$0\" ] && exit 5",
        "billing " + address);
  }

  /** The record of a node has the other fields of the status. */
  private void readStatus(URI page) throws IOException {
    String status =
        await()
            .atMost(LONG)
            .until(
                () -> get(page.resolve("/status")),
                it -> it.contains("\"rows\":[[") && !it.contains("\"problem\""));
    JsonFields.of("GET /status", status).stream()
        .filter(it -> it.contains(" .tables"))
        .forEach(server::add);
    server.addAll(MetricNames.of(get(page.resolve("/metrics"))));
  }

  private static String get(URI address) throws IOException {
    try (InputStream body = address.toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  private void ask(String situation, String subcommand, String... more) throws Exception {
    paxos.addAll(Commands.paxos(situation, subcommand, asClient(more).toArray()));
  }

  /** This subcommand has no JSON. */
  private void lock(String situation, String... more) {
    List<String> words = new ArrayList<>(List.of("lock", "--ttl=1m"));
    words.addAll(asClient(more));
    int code = FileCommands.execute(Commands.paxos(), words.toArray(String[]::new));
    paxos.add(Commands.exit("paxos lock", code, situation));
  }

  private List<String> asClient(String... more) {
    List<String> words = new ArrayList<>(List.of("--servers=" + address, "--timeout=1m"));
    words.add("--password-file=" + directory.resolve("password"));
    words.addAll(List.of(more));
    return words;
  }

  private String[] options(String data) {
    return new String[] {
      "--id=1",
      "--members=" + Loopback.members(1),
      "--data=" + directory.resolve(data),
      "--port=0",
      "--set=max-reconnect=50ms",
      "--status-port=0"
    };
  }

  private void exitInThisJvm(String situation, String... arguments) throws Exception {
    exit(Commands.of(CoordinationServer.class).execute(arguments), situation);
  }

  private void exit(int code, String situation) {
    server.add(Commands.exit("coordination-server", code, situation));
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(LONG).pollInterval(Duration.ofMillis(20)).until(condition);
  }
}
