package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.check.KeyValue;
import io.github.multipaxos.testkit.check.Linearizability;
import io.github.multipaxos.testkit.check.Verdict;
import io.github.multipaxos.testkit.process.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the processes of a cluster, and checks that no acknowledged write is lost and no read is
 * stale. All the time, a probe must find every running process live.
 */
class CrashIT {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int CLIENTS = 6;

  /** After the second crash, the majority needs the process that was restarted after the first. */
  private static final int CRASHES_OF_LEADERS = 2;

  private static final int CRASHES_OF_ALL =
      Boolean.getBoolean("tests.full") ? 10 : Math.max(1, 2 / ONE_IN);

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void survivesOneCrashOfTheLeaderAfterAnother() {
    try (KvCluster cluster = KvCluster.start(3, directory, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      for (int crash = 0; crash < CRASHES_OF_LEADERS; crash++) {
        awaitProgress(workload, 500);
        cluster.awaitLeader().kill();
        awaitProgress(workload, 50);
        cluster.startAll();
      }

      verify(cluster, workload);
      probe.verify();
      assertThat(workload.longestGapMillis())
          .as("longest time without an acknowledged write, about 4 s on an idle machine")
          .isLessThan(20_000);
      System.out.println(CRASHES_OF_LEADERS + " leaders killed: " + workload);
    }
  }

  @Test
  @Tag("full")
  void survivesCrashesOfAllNodesAtOnce() {
    try (KvCluster cluster = KvCluster.start(3, directory, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      for (int round = 0; round < CRASHES_OF_ALL; round++) {
        awaitProgress(workload, 300);
        cluster.nodes().forEach(KvProcess::kill);
        cluster.startAll();
      }
      awaitProgress(workload, 300);

      verify(cluster, workload);
      probe.verify();
      System.out.println("killed all nodes " + CRASHES_OF_ALL + " times: " + workload);
    }
  }

  @Test
  @Tag("full")
  void acknowledgesNothingWithoutAMajorityAndLosesNothing() {
    try (KvCluster cluster = KvCluster.start(3, directory, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      awaitProgress(workload, 300);
      KvProcess alone = cluster.node(1);
      cluster.node(2).kill();
      cluster.node(3).kill();

      MinorityNode.assertRejectsOperations(alone);

      cluster.startAll();
      awaitProgress(workload, 300);
      verify(cluster, workload);
      probe.verify();
      System.out.println("two of three killed: " + workload);
    }
  }

  /** Waits until the clients have received {@code more} further acknowledgements. */
  static void awaitProgress(KvWorkload workload, long more) {
    long enough = workload.acknowledged() + more;
    Wait.await("progress of the workload: " + workload)
        .watching(workload::acknowledged)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> workload.acknowledged() >= enough);
  }

  /** Lets the clients go on, where the length of a fault is the subject. */
  static void runFor(Duration duration) {
    Awaitility.await().pollDelay(duration).atMost(duration.plusMinutes(1)).until(() -> true);
  }

  static void verify(KvCluster cluster, KvWorkload workload) {
    workload.stop();
    cluster.awaitLeader();
    cluster.assertReplicasAreEqual();
    workload.readAll(cluster.nodes().get(cluster.nodes().size() - 1));
    Verdict<KeyValue.Input, KeyValue.Output> verdict =
        Linearizability.<Optional<String>, KeyValue.Input, KeyValue.Output>of(new KeyValue())
            .check(workload.history().operations());
    assertThat(verdict)
        .as("history of the clients, %s", workload)
        .isInstanceOf(Verdict.Legal.class);
  }
}
