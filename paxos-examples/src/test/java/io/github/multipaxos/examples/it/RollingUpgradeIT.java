package io.github.multipaxos.examples.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Versions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;

/** Upgrades a cluster node by node, while clients write. */
class RollingUpgradeIT {

  /** The {@code kv-server.jar} of an earlier release. {@code .ci/upgrade-from} sets it. */
  private static final String EARLIER = "earlier.release";

  /** The highest feature level that the earlier release supports. */
  private static final String EARLIER_LEVEL = "earlier.level";

  @TempDir private Path directory;

  private static void restart(KvProcess node, Path jar, KvWorkload workload, String... options) {
    node.terminate();
    node.use(jar, options);
    node.start();
    node.awaitReady();
    CrashIT.awaitProgress(workload, 200);
  }

  private static void awaitLevel(KvCluster cluster, int level) {
    Awaitility.await("level " + level)
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () ->
                assertThat(cluster.nodes())
                    .extracting(node -> KvCluster.info(node).get("level"))
                    .containsOnly(Integer.toString(level)));
  }

  @Test
  void usesWhatAllMembersHaveSupportedForTheDelay() {
    try (KvCluster cluster = KvCluster.start(3, directory, "--upgrade-delay", "2s");
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      awaitLevel(cluster, Versions.NEWEST_LEVEL);
      CrashIT.awaitProgress(workload, 200);

      cluster.nodes().forEach(KvProcess::kill);
      cluster.startAll();

      awaitLevel(cluster, Versions.NEWEST_LEVEL);
      CrashIT.awaitProgress(workload, 200);
      CrashIT.verify(cluster, workload);
    }
  }

  /**
   * All nodes are upgraded, go back to the earlier release, and are upgraded again. After that the
   * operator ends the way back.
   */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  @EnabledIfSystemProperty(named = EARLIER, matches = ".+")
  void goesBackToTheEarlierReleaseUntilTheClusterIsUpgraded() {
    Path earlier = Path.of(System.getProperty(EARLIER));
    try (KvCluster cluster = KvCluster.startRelease(3, directory, earlier);
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      CrashIT.awaitProgress(workload, 200);

      for (Path release : List.of(KvProcess.JAR, earlier, KvProcess.JAR)) {
        String[] options =
            release.equals(earlier) ? new String[0] : new String[] {"--upgrade-delay", "0s"};
        cluster.nodes().forEach(node -> restart(node, release, workload, options));
        System.out.println("all nodes run " + release + ": " + workload);
      }
      awaitLevel(cluster, 1);
      Awaitility.await("the upgrade")
          .atMost(Duration.ofSeconds(60))
          .ignoreExceptionsInstanceOf(JedisException.class)
          .until(() -> KvCluster.request(cluster.node(2), List.of("UPGRADE")));
      awaitLevel(cluster, Versions.NEWEST_LEVEL);

      KvProcess late = cluster.node(3);
      late.terminate();
      late.use(earlier);
      late.start();
      if (Integer.getInteger(EARLIER_LEVEL, 1) < Versions.NEWEST_LEVEL) {
        assertThat(late.awaitExit()).isNotZero();
        assertThat(late.lastErrors()).contains("use the release that wrote it, or a later one");

        late.use(KvProcess.JAR);
        late.start();
      }
      late.awaitReady();
      CrashIT.verify(cluster, workload);
      System.out.println("upgraded: " + workload);
    }
  }
}
