package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Probes real processes while others are killed. */
@Tag("full")
class StatusPageIT {

  private static final String NO_QUORUM =
      "not ready\nno quorum: 2 of 3 unreachable\\. Start node 2 \\(127\\.0\\.0\\.1:[0-9]+\\) and"
          + " node 3 \\(127\\.0\\.0\\.1:[0-9]+\\), or restore the connection\\. If they were"
          + " replaced, ask a new member for its status\\. If these nodes or"
          + " their data are permanently lost, see 'paxos recover'\n";

  private final HttpClient client = HttpClient.newHttpClient();

  private HttpResponse<String> get(KvProcess node, String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(node.statusPage().resolve(path)).build(), BodyHandlers.ofString());
  }

  /** Waits until a node is ready or not, and checks that it is live all the time. */
  private void awaitReady(boolean isReady, KvProcess node) {
    Wait.await("node " + node.id() + " is ready: " + isReady)
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              assertThat(get(node, "live").statusCode()).isEqualTo(200);
              return get(node, "ready").statusCode() == (isReady ? 200 : 503);
            });
  }

  @Test
  void namesTheDeadMembersAndNeverHasAHealthyProcessRestarted(@TempDir Path directory)
      throws Exception {
    try (KvCluster cluster = KvCluster.start(3, directory, "--status-port", "0")) {
      KvProcess survivor = cluster.node(1);
      cluster.nodes().forEach(node -> awaitReady(true, node));

      cluster.node(2).kill();
      cluster.node(3).kill();
      awaitReady(false, survivor);

      Wait.await()
          .untilAsserted(() -> assertThat(get(survivor, "ready").body()).matches(NO_QUORUM));
      assertThat(get(survivor, "metrics").body())
          .containsPattern("paxos_voters_spare\\{[^}]*} -1.0\n")
          .containsPattern("disk_free_bytes\\{[^}]*} [1-9]");

      cluster.startAll();
      cluster.nodes().forEach(node -> awaitReady(true, node));
    }
  }

  @Test
  void namesAPausedLeaderAndDoesNotHaveItRestartedAfterwards(@TempDir Path directory) {
    try (KvCluster cluster = KvCluster.start(3, directory, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster)) {
      KvProcess leader = cluster.awaitLeader();
      List<KvProcess> others = cluster.nodes().stream().filter(it -> it != leader).toList();

      leader.pause();
      try {
        String ready = "ready\nnode " + leader.id() + " is unreachable; the cluster stops if one";
        for (KvProcess other : others) {
          Wait.await()
              .untilAsserted(() -> assertThat(get(other, "ready").body()).startsWith(ready));
        }
      } finally {
        leader.resume();
      }

      cluster.nodes().forEach(node -> awaitReady(true, node));
      probe.verify();
    }
  }
}
