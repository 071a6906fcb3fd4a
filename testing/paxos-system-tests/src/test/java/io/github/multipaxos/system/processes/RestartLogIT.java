package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a clean restart logs no warnings. */
@Tag("full")
class RestartLogIT {

  /** Warnings that a healthy node logs only on an overloaded machine. */
  private static final Pattern SLOWNESS =
      Pattern.compile(
          "the process did not run|held up the protocol thread|has been at slot|has been running"
              + "|finds its disk slow|no handshake within|no leader for_seconds|cannot reach peer");

  @TempDir private Path directory;

  @Test
  void aRollingRestartLogsNoWarning() {
    try (KvCluster cluster = KvCluster.start(3, directory)) {
      awaitConnected(cluster);
      for (KvProcess node : cluster.nodes()) {
        node.terminate();
        cluster.startAll();
        awaitConnected(cluster);
      }
      cluster.nodes().forEach(KvProcess::terminate);

      assertQuiet(cluster);
    }
  }

  @Test
  void aNodeWithoutPeersLogsNoWarning() {
    try (KvCluster cluster = KvCluster.start(1, directory)) {
      cluster.awaitLeader();
      cluster.node(1).terminate();

      assertQuiet(cluster);
    }
  }

  private static void awaitConnected(KvCluster cluster) {
    cluster.awaitLeader();
    Wait.await("every node to be connected to the others")
        .until(
            () ->
                cluster.nodes().stream()
                    .allMatch(node -> "2".equals(KvCluster.info(node).get("connected_members"))));
  }

  private static void assertQuiet(KvCluster cluster) {
    for (KvProcess node : cluster.nodes()) {
      assertThat(node.log()).anyMatch(line -> line.contains(" INFO "));
      assertThat(node.log())
          .filteredOn(line -> line.contains(" WARN ") || line.contains(" ERROR "))
          .allMatch(line -> SLOWNESS.matcher(line).find());
    }
  }
}
