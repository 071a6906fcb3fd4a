package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.record.RecordCodec;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;

/** Upgrades a cluster node by node, while clients write. */
@Tag("full")
class RollingUpgradeIT {

  private static final int NEW_MEMBER = 4;

  @TempDir private Path directory;

  /** The highest priority that a member has been given. */
  private int priority;

  /** Starts a node that takes snapshots often, and leaves the upgrade to the operator. */
  private static void start(KvProcess node, Path jar) {
    List<String> options =
        new ArrayList<>(List.of("--upgrade-delay", "0s", "--snapshot-every", "64KiB"));
    if (node.id() == NEW_MEMBER) {
      options.add("--join");
    }
    node.use(jar, options.toArray(String[]::new));
    node.start();
  }

  /** Restarts a node, and waits until it has a snapshot that the next release will have to read. */
  private static void restart(KvProcess node, Path jar, KvWorkload workload) {
    node.terminate();
    start(node, jar);
    node.awaitReady();
    String snapshot = KvCluster.info(node).get("snapshot_slot");
    CrashIT.awaitProgress(workload, 200);
    Wait.await("a new snapshot of node " + node.id())
        .until(() -> !KvCluster.info(node).get("snapshot_slot").equals(snapshot));
    System.out.println("node " + node.id() + " runs " + jar + ": " + workload);
  }

  private static void request(KvProcess at, List<String> edits) {
    Wait.await("the change " + edits)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> KvCluster.request(at, edits));
  }

  /** Changes the members so that a node leads, and lets clients work under it. */
  private void lead(KvProcess leader, KvProcess askedAt, KvWorkload workload) {
    priority++;
    request(askedAt, List.of("PRIORITY", "" + leader.id(), "" + priority));
    Wait.await("node " + leader.id() + " to lead")
        .until(() -> "leader".equals(KvCluster.info(leader).get("role")));
    CrashIT.awaitProgress(workload, 200);
  }

  /** Finalizes the upgrade to the release of this node, and returns the cluster's level. */
  private static int finalizeUpgrade(KvCluster cluster, KvProcess at) {
    request(at, List.of("UPGRADE"));
    int level = Integer.parseInt(KvCluster.info(at).get("level"));
    awaitLevel(cluster, level);
    return level;
  }

  private static void awaitLevel(KvCluster cluster, int level) {
    Wait.await("level " + level)
        .untilAsserted(
            () ->
                assertThat(cluster.nodes())
                    .extracting(node -> KvCluster.info(node).get("level"))
                    .containsOnly(Integer.toString(level)));
  }

  /** Returns the formats that the records in the log of a running node need. */
  private static Set<Short> recordFormats(KvProcess node) {
    Set<Short> formats = new TreeSet<>();
    LogVisitor visitor =
        new LogVisitor() {
          @Override
          public void record(LogFrame frame, long offset, LogRecord record) {
            formats.add(RecordCodec.versionOf(record));
          }
        };
    try {
      LogInspection.of(new ReadOnlyDirectory(node.data()), true).walk(visitor);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return formats;
  }

  /**
   * Lets clients work, and checks that all logs have flat batches from level 4 on, and none before.
   */
  private static void assertLogsHaveLevel(KvCluster cluster, KvWorkload workload, int level) {
    CrashIT.awaitProgress(workload, 200);
    short newest =
        new Versions(level, 1).hasFlatBatches() ? RecordCodec.VERSION : RecordCodec.OLDEST_VERSION;
    for (KvProcess node : cluster.nodes()) {
      Wait.await("record format " + newest + " on node " + node.id())
          .untilAsserted(() -> assertThat(recordFormats(node)).last().isEqualTo(newest));
    }
  }

  @Test
  void usesWhatAllMembersHaveSupportedForTheDelay() {
    try (KvCluster cluster = KvCluster.start(3, directory, "--upgrade-delay", "2s");
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      awaitLevel(cluster, Versions.NEWEST_LEVEL);
      assertLogsHaveLevel(cluster, workload, Versions.NEWEST_LEVEL);

      cluster.nodes().forEach(KvProcess::kill);
      cluster.startAll();

      awaitLevel(cluster, Versions.NEWEST_LEVEL);
      CrashIT.awaitProgress(workload, 200);
      CrashIT.verify(cluster, workload);
    }
  }

  /**
   * All nodes are upgraded, go back to the earlier release, and are upgraded again. Meanwhile the
   * members change, under leaders of both releases. After that the operator ends the way back.
   */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  @EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
  void goesBackToTheEarlierReleaseUntilTheClusterIsUpgraded() {
    Path earlier = EarlierRelease.jar("kv-server");
    try (KvCluster cluster = KvCluster.startRelease(3, directory, earlier);
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      upgradeTwice(cluster, workload, earlier, KvProcess.JAR);
    }
  }

  private void upgradeTwice(KvCluster cluster, KvWorkload workload, Path earlier, Path current) {
    KvProcess first = cluster.node(1);
    KvProcess second = cluster.node(2);
    int earlierLevel = finalizeUpgrade(cluster, first);
    restart(second, earlier, workload);

    // Forward. Under a leader of the earlier release, a node of this one replaces node 3.
    restart(first, current, workload);
    lead(second, first, workload);
    KvProcess joined = cluster.join(NEW_MEMBER).get(0);
    cluster.change(
        first,
        List.of("REPLACE", "3", "" + NEW_MEMBER, joined.peerAddress()),
        List.of(first, second, joined));
    cluster.node(3).kill();
    restart(joined, current, workload);
    lead(joined, second, workload);
    restart(second, current, workload);
    assertLogsHaveLevel(cluster, workload, earlierLevel);

    // Back. Under a leader of this release, the members change for nodes of the earlier one.
    restart(first, earlier, workload);
    restart(second, earlier, workload);
    lead(joined, first, workload);
    lead(first, second, workload);
    restart(joined, earlier, workload);

    cluster.nodes().forEach(node -> restart(node, current, workload));
    awaitLevel(cluster, earlierLevel);
    assertLogsHaveLevel(cluster, workload, earlierLevel);
    assertThat(finalizeUpgrade(cluster, second)).isEqualTo(Versions.NEWEST_LEVEL);
    assertThat(cluster.nodes().stream().map(it -> KvCluster.info(it).get("cluster_id")).distinct())
        .singleElement()
        .isNotEqualTo("0000000000000000");
    assertLogsHaveLevel(cluster, workload, Versions.NEWEST_LEVEL);

    joined.terminate();
    start(joined, earlier);
    if (earlierLevel < Versions.NEWEST_LEVEL) {
      assertThat(joined.awaitExit()).isNotZero();
      assertThat(joined.lastErrors())
          .containsAnyOf(
              "use the release that wrote it, or a later one", // of a log
              "run the release that wrote it, or a later one", // of a snapshot
              "start the node with the release that the other members run");
      start(joined, current);
    }
    joined.awaitReady();
    CrashIT.awaitProgress(workload, 200);
    CrashIT.verify(cluster, workload);
    System.out.println("upgraded: " + workload);
  }
}
