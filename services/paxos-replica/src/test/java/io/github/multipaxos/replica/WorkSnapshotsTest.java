package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.JobReleases.JOBS;
import static io.github.multipaxos.replica.JobReleases.deploy;
import static io.github.multipaxos.replica.JobReleases.filled;
import static io.github.multipaxos.replica.JobReleases.step;
import static io.github.multipaxos.replica.JobReleases.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.JobReleases.Deleted;
import io.github.multipaxos.replica.JobReleases.First;
import io.github.multipaxos.replica.JobReleases.Migrating;
import io.github.multipaxos.replica.JobReleases.Raised;
import io.github.multipaxos.replica.member.ReplicaHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots that work and migrations cause, in virtual time (rule RL11). */
class WorkSnapshotsTest {

  private static final long SECOND = 1_000_000_000;

  private final AtomicInteger runs = new AtomicInteger();

  /** Each command takes a second on member 1. */
  private Supplier<ReplicaMachine<?, ?, ?>> costly(DrivenReplicas cluster) {
    return () ->
        new First() {
          @Override
          public Integer apply(Long id, Moment at) {
            runs.incrementAndGet();
            cluster.process(1).spend(SECOND);
            return super.apply(id, at);
          }
        };
  }

  private static void work(DrivenReplicas cluster, int seconds) {
    for (long id = 0; id < seconds; id++) {
      cluster.propose(1, id);
    }
    cluster.rest();
  }

  private static long snapshotOf(DrivenReplicas cluster, int id) {
    return cluster.node(id).details().snapshotSlot();
  }

  @Test
  void keepsARestartFromRepeatingHalfAMinuteOfCostlyCommands() {
    try (var cluster = new DrivenReplicas(1, First::new)) {
      deploy(cluster, costly(cluster), 1);
      work(cluster, 29);
      cluster.driver.advance(Duration.ofMinutes(1));
      assertThat(snapshotOf(cluster, 1)).isZero();

      work(cluster, 5);
      runs.set(0);
      deploy(cluster, costly(cluster), 1);

      assertThat(runs).hasValueLessThan(5);
      assertThat(cluster.propose(1, 100L)).isEqualTo(30);
    }
  }

  @Test
  void waitsForFiveTimesTheDurationOfTheLastSnapshot() {
    try (var cluster = new DrivenReplicas(1, First::new)) {
      deploy(cluster, costly(cluster), 1);
      cluster.process(1).costs(() -> 0, () -> 10 * SECOND);
      long slow = cluster.node(1).snapshot().join();
      cluster.process(1).costs(() -> 0, () -> 0);

      work(cluster, 45);
      assertThat(snapshotOf(cluster, 1)).isEqualTo(slow);

      work(cluster, 10);
      assertThat(snapshotOf(cluster, 1)).isGreaterThan(slow);
    }
  }

  @Test
  void takesNoneIfSnapshotsAreTakenOnlyOnRequest() {
    try (var cluster = new DrivenReplicas(1, Migrating::new, Map.of("snapshot-bytes", "0"))) {
      cluster.propose(1, step(1));
      cluster.rest();
      assertThat(snapshotOf(cluster, 1)).isZero();
    }
    try (var cluster = new DrivenReplicas(1, First::new, Map.of("snapshot-bytes", "0"))) {
      deploy(cluster, costly(cluster), 1);
      work(cluster, 40);
      assertThat(snapshotOf(cluster, 1)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"1GB, true", "2GB, false", "1024GB, false"})
  void takesNoneForWorkIfTheIntervalIsOutOfReach(String interval, boolean takesOne) {
    try (var cluster = new DrivenReplicas(1, First::new, Map.of("snapshot-bytes", interval))) {
      deploy(cluster, costly(cluster), 1);
      work(cluster, 40);
      assertThat(snapshotOf(cluster, 1) > 0).isEqualTo(takesOne);
    }
  }

  @Test
  void letsTheWorkOfANewReleaseWaitForTheEndOfItsDeployment() {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.rest();
      deploy(
          cluster,
          () ->
              new Migrating() {
                @Override
                public Integer apply(Long id, Moment at) {
                  cluster.process(1).spend(SECOND);
                  return super.apply(id, at);
                }
              },
          1);

      work(cluster, 40);
      assertThat(snapshotOf(cluster, 1)).isZero();

      deploy(cluster, Migrating::new, 2, 3);
      assertThat(snapshotOf(cluster, 1)).isPositive();
    }
  }

  @Test
  void keepsTheLastRestartOfADeploymentFromRepeatingAllItsWork() {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.rest();
      deploy(cluster, costly(cluster), 1);
      deploy(cluster, Migrating::new, 3);

      work(cluster, 40);

      assertThat(snapshotOf(cluster, 1)).isPositive();
      deploy(cluster, Migrating::new, 2, 1);
      assertThat(cluster.propose(1, 100L)).isEqualTo(41);
    }
  }

  private static DrivenReplicas halfMigrated(int size) {
    var cluster = filled(size);
    deploy(cluster, Migrating::new, IntStream.rangeClosed(1, size).toArray());
    upgrade(cluster);
    cluster.propose(1, step(JOBS / 2));
    cluster.rest();
    return cluster;
  }

  private static void finish(DrivenReplicas cluster) {
    cluster.propose(1, step(JOBS));
    cluster.rest();
  }

  private static void assertJoins(
      DrivenReplicas cluster, int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    cluster.start(id, release);
    var added = cluster.node(1).changeMembers(to -> to.add(id, "memory:" + id));
    cluster.rest();

    assertThat(cluster.failure(id)).isEmpty();
    added.join();
    assertThat(cluster.propose(id, 100L)).isEqualTo(JOBS + 1);
    assertThat(snapshotOf(cluster, id)).isPositive();
  }

  @Test
  void takesOneSnapshotAtTheEndOfAMigrationSoThatItsCodeMayGo() {
    try (var cluster = halfMigrated(3)) {
      assertThat(snapshotOf(cluster, 1)).isZero();

      finish(cluster);
      deploy(cluster, Deleted::new, 3, 2, 1);

      assertThat(cluster.failed()).isEmpty();
      assertJoins(cluster, 4, Deleted::new);
      assertThat(List.of(1, 2, 3)).allMatch(id -> cluster.disk(id).snapshots().list().size() == 1);
    }
  }

  @Test
  void letsAMemberJoinAClusterThatWasFoundedWithTheMigration() {
    try (var cluster = new DrivenReplicas(1, Migrating::new)) {
      for (long id = 1; id <= JOBS; id++) {
        cluster.propose(1, id);
      }
      finish(cluster);

      assertJoins(cluster, 2, Deleted::new);
    }
  }

  static class WithoutVersionOne extends First {
    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  @Test
  void doesTheSameForAVersionWithoutAMigration() {
    try (var cluster = filled(1)) {
      deploy(cluster, Raised::new, 1);
      upgrade(cluster);

      deploy(cluster, WithoutVersionOne::new, 1);

      assertJoins(cluster, 2, WithoutVersionOne::new);
    }
  }

  @Test
  void waitsUntilAMajorityHasTheSameState() {
    try (var cluster = halfMigrated(3)) {
      cluster.kill(3);
      cluster.process(2).holdStateMachine(true);

      finish(cluster);
      assertThat(snapshotOf(cluster, 1)).isZero();

      deploy(cluster, Migrating::new, 3);
      assertThat(snapshotOf(cluster, 1)).isPositive();
    }
  }

  @Test
  void givesALaggingMemberTheSnapshotInPlaceOfTheSteps() {
    try (var cluster = halfMigrated(3)) {
      cluster.kill(3);
      finish(cluster);

      deploy(cluster, Migrating::new, 3);

      var watch = ReplicaHandle.of(cluster.replica(3)).migrator().orElseThrow().watch();
      assertThat(watch.lastOf(step(1).migration()).orElseThrow().step().rows()).isEqualTo(JOBS / 2);
      deploy(cluster, Deleted::new, 3);
      assertThat(cluster.propose(3, 100L)).isEqualTo(JOBS + 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAWitnessFromOfferingTheOldDecrees(boolean isRestarted) throws IOException {
    try (var cluster = halfMigrated(2)) {
      cluster.startWitness(3);
      cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")).join();
      finish(cluster);
      deploy(cluster, Deleted::new, 2, 1);
      if (isRestarted) {
        cluster.startWitness(3);
        cluster.rest();
      }

      assertJoins(cluster, 4, Deleted::new);
    }
  }

  @Test
  void keepsTheOldLogSoThatThePreviousReleaseCanReplaceADamagedSnapshot() {
    try (var cluster = halfMigrated(1)) {
      finish(cluster);
      cluster.kill(1);
      assertThat(cluster.disk(1).snapshots().corrupt(100)).isTrue();

      deploy(cluster, Deleted::new, 1);
      assertThat(cluster.failure(1).orElseThrow()).contains("a release that still has");
      deploy(cluster, Migrating::new, 1);
      deploy(cluster, Deleted::new, 1);

      assertThat(cluster.propose(1, 100L)).isEqualTo(JOBS + 1);
    }
  }

  @Test
  @Tag("full")
  void takesNoneInATestCluster(@TempDir Path releases) {
    try (var cluster = TestCluster.start(Migrating::new, 1)) {
      cluster.propose(1L).join();
      cluster.upgrade();
      cluster.finishMigrations();

      await()
          .during(Duration.ofSeconds(2))
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.replica(1).node().details().snapshotSlot() == 0);
      cluster.saveRelease(releases.resolve("2"));
    }
  }
}
