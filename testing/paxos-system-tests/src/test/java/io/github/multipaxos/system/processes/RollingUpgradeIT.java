package io.github.multipaxos.system.processes;

import io.github.multipaxos.system.compatibility.EarlierRelease;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades key-value servers of the earlier release one at a time, and rolls them back. The history
 * of the clients that work meanwhile must be linearizable.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
class RollingUpgradeIT {

  private static final Path CURRENT = KvProcess.JAR;

  @TempDir private Path directory;
  private final Path earlier = EarlierRelease.jar("kv-server");

  private Rollout rolloutOf(KvCluster cluster, KvWorkload workload) {
    return new Rollout(cluster, CURRENT, node -> CrashIT.awaitProgress(workload, 100));
  }

  @Test
  void goesForwardAndBackWhileTheMembersChange() {
    try (KvCluster cluster = Rollout.found(directory, earlier, /* isFinalized= */ true);
        KvWorkload workload = KvWorkload.start(cluster, 2)) {
      Rollout rollout = rolloutOf(cluster, workload);

      // Forward. Under a leader of the earlier release, a node of this one replaces node 3.
      rollout.restart(CURRENT, 1);
      rollout.lead(2, 1);
      KvProcess joined = cluster.join(4).get(0);
      cluster.change(
          cluster.node(1),
          List.of("REPLACE", "3", "4", joined.peerAddress()),
          List.of(cluster.node(1), cluster.node(2), joined));
      cluster.node(3).kill();
      rollout.lead(4, 2);
      rollout.restart(CURRENT, 2);

      // Back. Under a leader of this release, the members change for nodes of the earlier one.
      rollout.restart(earlier, 1, 2);
      rollout.lead(1, 2);
      rollout.restart(earlier, 4);

      CrashIT.verify(cluster, workload);
    }
  }

  @Test
  void raisesAClusterThatIsNotFinalizedAndGoesBack() {
    try (KvCluster cluster = Rollout.found(directory, earlier, /* isFinalized= */ false);
        KvWorkload workload = KvWorkload.start(cluster, 2)) {
      Rollout rollout = rolloutOf(cluster, workload);

      rollout.lead(3, 1);
      rollout.upgradeFollower(1);
      rollout.replace(earlier, 1);
      rollout.awaitServing(1);
      rollout.upgradeFollower(1);
      rollout.upgradeFollower(2);
      rollout.replace(CURRENT, 3); // a member of this release then leads
      rollout.awaitRaised();
      rollout.restart(earlier, 1, 2, 3);

      CrashIT.verify(cluster, workload);
    }
  }
}
