package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.kv.KvServer;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Guards what only the packaged programs show: the paths of the jars, the exit codes of processes,
 * the variables that they read from their environment, and the commands of kv-server.
 */
class ShippedJarsIT {

  private static final String KV_SERVER = "paxos-examples/target/kv-server.jar";
  private static final String PAXOS = "paxos-operations/target/paxos.jar";
  private static final String CHECKER = "paxos-testkit/target/linearizability.jar";
  private static final String PASSWORD = "a long password";

  @TempDir private Path directory;
  private Jars jars;
  private final List<String> lines = new ArrayList<>();
  private final String members =
      "1=127.0.0.1:" + Loopback.freePort() + ",2=127.0.0.1:" + Loopback.freePort();

  @BeforeEach
  void prepare() {
    jars = new Jars(directory);
  }

  @AfterEach
  void stop() {
    jars.close();
  }

  @Test
  void keepTheirPaths() throws IOException {
    String version = PaxosNode.class.getPackage().getImplementationVersion();
    Stream<String> libraries =
        Stream.of(
                "core",
                "log",
                "transport-netty",
                "codec",
                "host",
                "testkit",
                "operations",
                "client",
                "replica",
                "tables-rocksdb",
                "coordination",
                "commit")
            .map(it -> "paxos-" + it + "/target/paxos-" + it + "-VERSION.jar");

    RecordedLines.check(
        "jars.txt",
        Stream.concat(libraries, Stream.of(KV_SERVER, PAXOS, CHECKER, CoordinationServerIT.JAR))
            .filter(it -> Files.isRegularFile(Jars.built(it.replace("VERSION", "" + version))))
            .toList());
  }

  @Test
  @Tag("full")
  void keepTheirExitCodesVariablesAndCommands() throws Exception {
    Map<String, String> passwords =
        Map.of("KV_PASSWORD", PASSWORD, "PAXOS_STATUS_PASSWORD", PASSWORD);
    Child one = server(1, "data-1", passwords);
    Child two = server(2, "data-2", Map.of());
    Matcher ready = jars.awaitReady(one);
    try (Jedis client = new Jedis("127.0.0.1", Integer.parseInt(ready.group(1)), 60_000)) {
      if (catchThrowable(client::dbSize) instanceof JedisAccessControlException) {
        lines.add("kv-server reads $KV_PASSWORD; AUTH answers " + client.auth(PASSWORD));
      }
      client.commandList().forEach(it -> lines.add("kv-server has the command " + it));
      // Node 1 knows the directory of node 2 once they have chosen a command.
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreException(JedisDataException.class)
          .until(() -> client.set("key", "value").equals("OK"));
    }
    String endpoint = "--endpoint=" + ready.group(2);
    lines.addAll(
        Commands.paxos("$PAXOS_STATUS_PASSWORD is set for kv-server", "members", endpoint));
    exit(
        "paxos members",
        "$PAXOS_STATUS_PASSWORD is set for both",
        jars.start(PAXOS, passwords, "members", endpoint));

    two.terminate();
    exit("kv-server", "terminated", two);
    exit("kv-server", "stopped after a failure", server(2, "empty", Map.of()));
    exit(
        "kv-server",
        "$KV_BOOTSTRAP is false and the directory is empty",
        server(2, "unmounted", Map.of("KV_BOOTSTRAP", "false")));
    exitInThisJvm("cannot start", options(1, "data-1")); // the directory is in use
    exitInThisJvm("wrong arguments", "--nonsense");
    exitInThisJvm("--help", "--help");

    RecordedLines.check("processes.txt", lines);
  }

  private Child server(int id, String data, Map<String, String> environment) throws IOException {
    return jars.start(KV_SERVER, environment, options(id, data));
  }

  private String[] options(int id, String data) {
    return new String[] {
      "--id=" + id,
      "--members=" + members,
      "--data=" + directory.resolve(data),
      "--port=0",
      "--set=max-reconnect=50ms",
      "--status-port=0"
    };
  }

  /** Saves the start of a JVM where the command ends by itself. */
  private void exitInThisJvm(String situation, String... arguments) throws Exception {
    lines.add(
        Commands.exit("kv-server", Commands.of(KvServer.class).execute(arguments), situation));
  }

  private void exit(String command, String situation, Child process) {
    lines.add(Commands.exit(command, process.awaitExit(), situation));
  }
}
