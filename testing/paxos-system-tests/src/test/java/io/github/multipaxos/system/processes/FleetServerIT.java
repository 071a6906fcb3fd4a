package io.github.multipaxos.system.processes;

import static io.github.multipaxos.testkit.process.Wait.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Runs key-value servers as a fleet, from variables alone. */
@Tag("full")
class FleetServerIT {

  private final String template = Loopback.fleetAddress(3);
  private Site site;
  @TempDir private Path directory;

  private record Server(Child process, int port, int statusPort) {

    Jedis connect() {
      return new Jedis("127.0.0.1", port, 120_000);
    }

    void awaitReady() {
      process.awaitOutput("ready id=");
      await()
          .until(
              () -> {
                URI ready = URI.create("http://127.0.0.1:" + statusPort + "/ready");
                return ((HttpURLConnection) ready.toURL().openConnection()).getResponseCode()
                    == 200;
              });
    }
  }

  @BeforeEach
  void createSite() throws IOException {
    site = Site.in(directory);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private Server start(int ordinal, String volume) throws IOException {
    Path data = Files.createDirectories(directory.resolve(volume));
    Files.writeString(data.resolve(".volume"), "", UTF_8);
    int port = Loopback.freePort();
    int statusPort = Loopback.freePort();
    Map<String, String> variables =
        Map.of(
            "PAXOS_FLEET_ADDRESS",
            template,
            "PAXOS_FLEET_SELF",
            "kv-" + ordinal,
            "PAXOS_FLEET_SIZE",
            "3",
            "PAXOS_DATA",
            data.toString(),
            "PAXOS_SEGMENT_BYTES",
            "1m",
            "PAXOS_OPERATION_TIMEOUT",
            "1m",
            "PAXOS_SERVE_LISTEN",
            "127.0.0.1:" + port,
            "PAXOS_STATUS_LISTEN",
            "127.0.0.1:" + statusPort);
    Child process =
        site.launch("kv-" + ordinal, Jvm.small(192).jar(KvProcess.JAR).environment(variables));
    return new Server(process, port, statusPort);
  }

  @Test
  void foundsItselfAndReplacesALostVolume() throws IOException {
    List<Server> all = List.of(start(0, "a"), start(1, "b"), start(2, "c"));
    all.forEach(Server::awaitReady);
    try (Jedis client = all.get(2).connect()) {
      client.set("key", "value");
    }

    all.get(2).process().kill();
    Server anew = start(2, "empty");

    anew.awaitReady();
    try (Jedis client = anew.connect()) {
      assertThat(client.get("key")).isEqualTo("value");
      assertThat(client.info("replication"))
          .containsPattern("node_id:[1-9]0003")
          .contains("membership:voter", "members:1=" + template.replace("{}", "0"));
    }
  }
}
