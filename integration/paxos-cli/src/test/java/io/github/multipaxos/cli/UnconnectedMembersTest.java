package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.operations.MisconfiguredCluster;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator who has only the command finds out why members are not connected. */
@Tag("full")
class UnconnectedMembersTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final Terminal terminal = new Terminal();
  private MisconfiguredCluster cluster;
  private OperationsServer server;

  @BeforeEach
  void start() throws IOException {
    cluster = new MisconfiguredCluster();
    server = OperationsServer.start(cluster.node(), OperationsOptions.onPort(0));
  }

  @AfterEach
  void stop() {
    server.close();
    cluster.close();
  }

  private void awaitOutput(String text, Object... words) {
    await()
        .atMost(MAX_WAIT)
        .untilAsserted(
            () -> {
              terminal.ask(server, words);
              assertThat(terminal.out()).contains(text);
            });
  }

  @Test
  void tellsOtherClustersFromDeadMembers() {
    awaitOutput("node 2 (127.0.0.1:", "status");
    awaitOutput(") runs, but refuses this node: node 2 belongs to cluster 'store'", "status");
    awaitOutput(") is unreachable: Connection refused", "status");

    assertThat(terminal.out()) // each reason once
        .containsOnlyOnce("belongs to cluster 'store'")
        .containsPattern("(?m)^2 +voter +refused ")
        .containsPattern("(?m)^3 +voter +unreachable ");
    terminal.ask(server, "members");
    assertThat(terminal.out()).contains("belongs to cluster 'store'", "Connection refused");
  }

  @Test
  void tellsScriptsAsWell() {
    awaitOutput(
        "\"problem\":{\"kind\":\"refused_by_peer\",\"reason\":\"node 2", "status", "--json");
    awaitOutput("\"problem\":{\"kind\":\"unreachable\",\"reason\":\"Conn", "members", "--json");
  }
}
