package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.JobReleases.JOBS;
import static io.github.multipaxos.replica.JobReleases.deploy;
import static io.github.multipaxos.replica.JobReleases.filled;
import static io.github.multipaxos.replica.JobReleases.step;
import static io.github.multipaxos.replica.JobReleases.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.replica.JobReleases.Deleted;
import io.github.multipaxos.replica.JobReleases.First;
import io.github.multipaxos.replica.JobReleases.Forgetful;
import io.github.multipaxos.replica.JobReleases.Migrating;
import io.github.multipaxos.replica.JobReleases.Raised;
import io.github.multipaxos.replica.JobReleases.Renamed;
import io.github.multipaxos.replica.JobReleases.WithoutOldest;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that have deleted the code of a command version or of a migration (rule RL10). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class DeletedCodeTest {

  private static final String MIGRATION = "the migration of 'jobs' to command version 2";
  private static final String REMEDY = "code may be deleted";

  @TempDir private Path root;

  private static String failureOf(
      DrivenReplicas cluster, int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    deploy(cluster, release, id);
    assertThat(cluster.failed()).containsExactly(id);
    return cluster.failure(id).orElseThrow();
  }

  private static void assertServes(DrivenReplicas cluster, int id) {
    assertThat(cluster.failed()).isEmpty();
    assertThat(cluster.propose(id, 100L)).isEqualTo(JOBS + 1);
  }

  @ParameterizedTest
  @CsvSource({"false, the log has a command", "true, the snapshot of slot"})
  void stopsAReleaseThatSkipsTheMigratingOne(boolean hasSnapshot, String place) {
    try (var cluster = filled(3)) {
      if (hasSnapshot) {
        cluster.node(3).snapshot().join();
      }

      String failure = failureOf(cluster, 3, Deleted::new);

      assertThat(failure)
          .contains(place, "command version 1", "returns 2", REMEDY)
          .doesNotContain("twice");
      deploy(cluster, First::new, 3);
      assertServes(cluster, 3);
    }
  }

  @ParameterizedTest
  @CsvSource("1, true")
  void stopsAReleaseThatLacksAnUnfinishedMigration(int rows, boolean isInSnapshot) {
    try (var cluster = filled(3)) {
      deploy(cluster, Migrating::new, 1, 2, 3);
      upgrade(cluster);
      if (rows > 0) {
        cluster.propose(3, step(rows));
      }
      cluster.node(3).snapshot().join();
      if (!isInSnapshot) {
        cluster.propose(3, step(1));
      }

      String failure = failureOf(cluster, 3, Deleted::new);

      assertThat(failure).contains("lacks " + MIGRATION, REMEDY).doesNotContain("discard", "twice");
      deploy(cluster, Migrating::new, 3);
      assertServes(cluster, 3);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "1, false"})
  @Tag("full")
  void stopsAReleaseThatLacksAMigrationAtItsOtherStages(int rows, boolean isInSnapshot) {
    stopsAReleaseThatLacksAnUnfinishedMigration(rows, isInSnapshot);
  }

  @Test
  void stopsBeforeAStepOfTheLogAlthoughTheMigrationHasFinishedLater() {
    try (var cluster = JobReleases.filled(3, Map.of("snapshot-bytes", "0"))) {
      JobReleases.deploy(cluster, Migrating::new, 1, 2, 3);
      upgrade(cluster);
      cluster.propose(1, step(JobReleases.JOBS - 1));
      cluster.node(3).snapshot().join();
      cluster.propose(1, step(1));
      cluster.propose(1, 1L);

      assertThat(failureOf(cluster, 3, Deleted::new)).contains("lacks " + MIGRATION, REMEDY);
    }
  }

  @Test
  void stopsAJoinerAtThePeersSnapshotOfAnUnfinishedMigration() {
    try (var cluster = filled(1)) {
      deploy(cluster, Migrating::new, 1);
      upgrade(cluster);
      for (int i = 0; i < 2; i++) {
        cluster.propose(1, step(1));
        cluster.node(1).snapshot().join();
      }

      cluster.start(2, Deleted::new);
      var _ = cluster.node(1).changeMembers(to -> to.add(2, "memory:2"));
      cluster.rest();

      assertThat(cluster.failure(2).orElseThrow()).contains("lacks " + MIGRATION);
    }
  }

  @Test
  void refusesToReachTheVersionWithoutTheMigrationThatACanaryHas() {
    try (var cluster = filled(3)) {
      deploy(cluster, Migrating::new, 1);

      assertThat(failureOf(cluster, 3, Raised::new)).contains("lacks " + MIGRATION, "roll all");
    }
  }

  @Test
  void letsAllMembersGoBackWhileTheVersionIsNotActive() {
    try (var cluster = filled(3)) {
      deploy(cluster, Migrating::new, 1, 2, 3);

      deploy(cluster, First::new, 1, 2, 3);
      deploy(cluster, Raised::new, 1, 2, 3);

      assertServes(cluster, 1);
    }
  }

  @Test
  void keepsAMigrationThroughARenamingAndThenLetsItGoWithItsTable() {
    try (var cluster = filled(3)) {
      deploy(cluster, Migrating::new, 1, 2, 3);
      upgrade(cluster);
      cluster.propose(1, step(1));
      deploy(cluster, Renamed::new, 1, 2, 3);
      assertThat(cluster.propose(1, step(JOBS))).isEqualTo(JOBS - 1L);
      cluster.rest();
      List.of(1, 2, 3).forEach(id -> cluster.node(id).snapshot().join());

      assertThat(failureOf(cluster, 3, Forgetful::new)).contains("override oldestCommandVersion()");
      assertThat(failureOf(cluster, 3, WithoutOldest::new))
          .contains("deleted " + MIGRATION, "override oldestCommandVersion()", "return 2");
      deploy(cluster, Deleted::new, 3, 2, 1);

      assertServes(cluster, 1);
      deploy(cluster, Renamed::new, 2);
      assertServes(cluster, 2);
    }
  }

  @Test
  void refusesAMigrationThatIsAddedToAVersionInUse() {
    try (var cluster = new DrivenReplicas(3, Raised::new)) {
      cluster.rest();
      upgrade(cluster);
      cluster.propose(1, 1L);

      assertThat(failureOf(cluster, 3, Migrating::new))
          .contains("adds " + MIGRATION, "give it command version 3");
    }
  }

  static class KeepsTable extends JobReleases.Jobs<Migrating.State> {
    @Override
    public Integer apply(Long id, Moment at) {
      state().byName().put("job " + id, "body");
      return state().byName().size();
    }

    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  @Test
  void runsNoMigrationThatWasDeletedBeforeTheFoundingAfterARollback() {
    try (var cluster = new DrivenReplicas(3, KeepsTable::new)) {
      cluster.propose(1, 1L);
      cluster.node(3).snapshot().join();

      JobReleases.deploy(cluster, Migrating::new, 3);

      assertThat(cluster.propose(3, 2L)).isEqualTo(2);
      assertThat(cluster.<Migrating.State>replica(3).read(Migrating.State::jobs).join()).isEmpty();
      assertThat(ReplicaHandle.of(cluster.replica(3)).migrator().orElseThrow().migrations().due(2))
          .isEmpty();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  record Total(long sum) {}

  abstract static class Adder<C> extends RecordMachine<Total, C, Long> {
    Adder() {
      super(new Total(0));
    }

    @Override
    public String name() {
      return "adder";
    }

    @Override
    public Long apply(C command, Moment at) {
      setState(new Total(state().sum + 1));
      return state().sum;
    }
  }

  static class WithRekey extends Adder<WithRekey.Request> {
    sealed interface Request {}

    record Add() implements Request {}

    record Rekey() implements Request {}
  }

  static class WithoutRekey extends Adder<WithoutRekey.Request> {
    @RemovedComponents("Rekey")
    sealed interface Request {}

    record Add() implements Request {}
  }

  @Test
  void namesARemedyForARemovedCommandThatLetsAMemberStartAndAnotherJoin() {
    try (var cluster = new DrivenReplicas(3, WithRekey::new)) {
      cluster.propose(1, new WithRekey.Rekey());
      cluster.rest();

      assertThat(failureOf(cluster, 3, WithoutRekey::new))
          .contains("run 'paxos snapshot' twice on every member");

      deploy(cluster, WithRekey::new, 3);
      for (int i = 0; i < 2; i++) {
        cluster.propose(1, new WithRekey.Add());
        cluster.rest();
        cluster.rest(); // A member keeps its oldest snapshot for a while after a start.
        List.of(1, 2, 3).forEach(id -> cluster.node(id).snapshot().join());
      }
      deploy(cluster, WithoutRekey::new, 3, 2, 1, 4);
      cluster.node(1).changeMembers(to -> to.add(4, "memory:4")).join();
      assertThat(cluster.propose(4, new WithoutRekey.Add())).isEqualTo(4L);
    }
  }

  /** Has no names and no wrapper, and returns the active version. */
  private record Plain(
      int oldestCommandVersion, int newestCommandVersion, int foundingCommandVersion)
      implements StateMachine<String, Integer> {
    @Override
    public Integer apply(String command, Moment at) {
      return at.commandVersion();
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static DrivenCluster<String, Integer> clusterOf(Plain machine, String delay) {
    return new DrivenCluster<>(
        3,
        id ->
            PaxosNode.builder(
                    new Plain(
                        machine.oldestCommandVersion,
                        machine.newestCommandVersion,
                        machine.foundingCommandVersion),
                    Codec.strings())
                .settings(Settings.of(Map.of("upgrade-delay", delay))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5m", "0s"})
  void foundsAnyStateMachineAtItsOldestVersionAtLeast(String delay) {
    var cluster = clusterOf(new Plain(2, 3, 1), delay).startAll();

    assertThat(cluster.node(2).propose("first", Duration.ofMinutes(1)).join()).isEqualTo(2);
  }

  @Test
  void rejectsCommandsAfterAFoundingThatHasNotRaisedTheVersion() {
    var cluster = clusterOf(new Plain(2, 2, 2), "5m").startAll();
    cluster.driver().await(() -> isVoting(cluster));
    cluster.kill(3);

    assertThatThrownBy(() -> cluster.node(1).propose("early", Duration.ofMinutes(1)).join())
        .cause()
        .isInstanceOf(RejectedException.class)
        .hasMessageContainingAll("command version 1", "paxos members upgrade");

    cluster.node(1).snapshot().join();
    cluster.kill(1);
    List.of(1, 3).forEach(cluster::start);
    cluster.advance(Duration.ofSeconds(8));
    cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
    assertThat(cluster.node(1).propose("late").join()).isEqualTo(2);
  }

  private static boolean isVoting(DrivenCluster<?, ?> cluster) {
    return cluster.disk(1).durableRecords().stream()
        .anyMatch(it -> it instanceof LogRecord.Promised p && p.ballot().node().value() > 0);
  }

  @Test
  void refusesAnOldestVersionAboveTheNewest() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> clusterOf(new Plain(3, 2, 1), "5m").start(1))
        .withMessageContaining("oldestCommandVersion() returns 3");
  }

  @Test
  void startsATestClusterOnlyAtAVersionThatTheReleaseHas() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestCluster.start(Deleted::new, 1))
        .withMessageContainingAll("from 2 to 2", "oldestCommandVersion()");
    try (var cluster = TestCluster.start(Deleted::new)) {
      assertThat(cluster.propose(1L).join()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("full")
  void simulatesAMachineThatBeginsAtALaterVersion(long seed) {
    Supplier<JobReleases.Jobs<?>> release = seed == 1 ? Migrating::new : Deleted::new;
    Simulation.of(3, release)
        .commands(release.get().service().requests(), random -> random.between(1, 20))
        .seed(seed)
        .run();
  }

  private Replica<?, Long, Integer> develop(JobReleases.Jobs<?> machine, String directory)
      throws IOException {
    return Replica.start(
        machine,
        Settings.of(
            Map.of(
                "development", "true",
                "data", root.resolve(directory).toString(),
                "segment-bytes", "64k",
                "operation-timeout", "1m",
                "close-timeout", "1m")));
  }

  @Test
  void takesAHostInDevelopmentThroughAllReleasesAndFoundsOneWithTheLast() throws IOException {
    try (var replica = develop(new First(), "data")) {
      replica.propose(1L).join();
    }
    assertThatIOException()
        .isThrownBy(() -> develop(new Deleted(), "data"))
        .withMessageContaining("oldestCommandVersion() returns 2");
    try (var replica = develop(new Migrating(), "data")) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  ReplicaHandle.of(replica).migrator().orElseThrow().migrations().due(2).isEmpty());
    }

    try (var replica = develop(new Deleted(), "data");
        var founded = develop(new Deleted(), "new")) {
      assertThat(replica.propose(2L).join()).isEqualTo(2);
      assertThat(founded.propose(2L).join()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, oldestCommandVersion() returns 2", "2, lacks " + MIGRATION})
  void refusesABackupWhoseMigrationTheReleaseHasSkipped(int version, String problem)
      throws IOException {
    Path backup = root.resolve("backup");
    try (var cluster = filled(1)) {
      deploy(cluster, Migrating::new, 1);
      if (version == 2) {
        upgrade(cluster);
      }
      cluster.node(1).backup(backup).join();
    }
    Path data = root.resolve("data");
    SimulatedCommands.restoreInRealTime(backup, new ClusterId("restored"), data);

    assertThatIOException()
        .isThrownBy(() -> startRestored(new Deleted(), data))
        .withMessageContainingAll(problem, "a release that still has");
    assertThatThrownBy(() -> TestCluster.from(backup, Deleted::new))
        .isInstanceOf(ReplayError.class)
        .hasMessageContaining(problem);

    try (var replica = startRestored(new Migrating(), data)) {
      assertThat(replica.propose(100L, Duration.ofMinutes(1)).join()).isEqualTo(JOBS + 1);
    }
  }

  private static Replica<?, Long, Integer> startRestored(JobReleases.Jobs<?> machine, Path data)
      throws IOException {
    return Replica.builder(machine)
        .node(
            it ->
                ClusterFixture.alone(it)
                    .cluster("restored")
                    .self(2)
                    .members("2=127.0.0.1:7001")
                    .log(FileLog.in(data))
                    .existing())
        .start();
  }

  @Test
  void replaysADirectoryFromTheOldestSnapshotThatNeedsNoDeletedCode() throws IOException {
    try (var replica = develop(new First(), "data")) {
      replica.propose(1L).join();
    }
    try (var replica = develop(new Migrating(), "data")) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  ReplicaHandle.of(replica).migrator().orElseThrow().migrations().due(2).isEmpty());
    }
    Path data = root.resolve("data");

    try (var cluster = TestCluster.from(data, Deleted::new)) {
      assertThat(cluster.propose(2L).join()).isEqualTo(2);
    }
    assertThatThrownBy(() -> TestCluster.from(data, WithoutOldest::new))
        .isInstanceOf(ReplayError.class);
  }

  @Test
  void saysWhichSavedReleasesADeletionGivesUp() throws IOException {
    try (var cluster = TestCluster.start(First::new)) {
      cluster.propose(1L).join();
      cluster.saveRelease(root.resolve("1"));
    }
    try (var cluster = TestCluster.start(Migrating::new)) {
      cluster.propose(1L).join();
      cluster.saveRelease(root.resolve("2"));
    }
    TestCluster.checkReleases(root, Renamed::new);

    assertThatThrownBy(() -> TestCluster.checkReleases(root, Deleted::new))
        .hasMessageContainingAll("given up command version 1", "delete " + root.resolve("1"))
        .hasMessageNotContaining("deterministic");
    Files.delete(root.resolve("1"));
    TestCluster.checkReleases(root, Deleted::new); // That test began without old rows.
    for (Supplier<Forgetful> release :
        List.<Supplier<Forgetful>>of(Forgetful::new, WithoutOldest::new)) {
      assertThatThrownBy(() -> TestCluster.checkReleases(root, release))
          .hasMessageContaining("override oldestCommandVersion()");
    }
  }

  @Test
  void findsInTheBuildThatAMigrationIsAddedToASavedVersion() {
    try (var cluster = TestCluster.start(Raised::new)) {
      cluster.propose(1L).join();
      cluster.saveRelease(root.resolve("1"));
    }

    assertThatThrownBy(() -> TestCluster.checkReleases(root, Migrating::new))
        .hasMessageContaining("give it command version 3");
  }
}
