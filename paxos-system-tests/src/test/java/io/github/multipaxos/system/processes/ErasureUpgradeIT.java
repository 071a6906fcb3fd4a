package io.github.multipaxos.system.processes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Erases beside a member of e21705e9, which must pass the notes on it (rule L19). */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*e21705e9.*")
class ErasureUpgradeIT {

  private static final String SECRET = "secret-of-ann";

  @TempDir private Path directory;

  private static void upgrade(KvProcess node) {
    node.terminate();
    node.use(KvProcess.JAR, "--status-port", "0", "--status-changes");
    node.start();
    node.awaitReady();
  }

  private static void request(KvProcess at, String... edits) {
    Wait.await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> KvCluster.request(at, List.of(edits)));
  }

  private static String erase(KvProcess at) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(at.statusPage().resolve("/erase"))
            .header("Content-Type", "application/x-paxos")
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static boolean hasSecret(KvProcess node) throws IOException {
    try (Stream<Path> files = Files.list(node.data())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(SECRET)) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void erasesUnderALeaderOfTheEarlierReleaseAndNamesIt() throws Exception {
    try (KvCluster cluster =
        KvCluster.startRelease(3, directory, EarlierRelease.jar("kv-server"))) {
      KvProcess earlier = cluster.node(3);
      request(earlier, "PRIORITY", "3", "1");
      try (Jedis client = new Jedis("127.0.0.1", earlier.port(), 60_000)) {
        client.set("ann", SECRET.repeat(3));
        client.set("bob", "stays");
        client.del("ann");
      }
      upgrade(cluster.node(1));
      upgrade(cluster.node(2));
      Wait.await().until(() -> "leader".equals(KvCluster.info(earlier).get("role")));

      String answer = erase(cluster.node(1));

      assertThat(answer)
          .startsWith("the members [1, 2] have erased")
          .contains("not erased: member 3 runs a release of the library that cannot erase");
      assertThat(hasSecret(cluster.node(1)) || hasSecret(cluster.node(2))).isFalse();
      assertThat(hasSecret(earlier)).isTrue();
      earlier.terminate();
      earlier.start(); // it replays the notes
      earlier.awaitReady();
      cluster.assertReplicasAreEqual();

      upgrade(earlier);
      request(earlier, "UPGRADE");
      assertThat(erase(earlier))
          .startsWith("the members [1, 2, 3] have")
          .doesNotContain("not erased");
      assertThat(hasSecret(earlier)).isFalse();
    }
  }
}
