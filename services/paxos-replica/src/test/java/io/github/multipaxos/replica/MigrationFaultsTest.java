package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.MigratedJobs.Delete;
import io.github.multipaxos.replica.MigratedJobs.Fill;
import io.github.multipaxos.replica.MigratedJobs.Job;
import io.github.multipaxos.replica.MigratedJobs.Put;
import io.github.multipaxos.replica.MigratedJobs.State;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.migration.MigrationWatch;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.wrapper.MigrationName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations among crashes, full tables and bad rows, in virtual time (rule RL9). */
class MigrationFaultsTest {

  private static final MigrationName FIRST = new MigrationName(2, "jobs");
  private static final int JOBS = 60;

  private static DrivenReplicas filled(Supplier<ReplicaMachine<?, ?, ?>> release) {
    var cluster = new DrivenReplicas(3, release, Map.of("upgrade-delay", "0s"));
    cluster.rest();
    cluster.propose(1, new Fill(JOBS));
    cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
    cluster.rest();
    return cluster;
  }

  private static long migrateOnce(DrivenReplicas cluster, int id) {
    var next = ReplicaHandle.of(cluster.replica(id)).migrator().orElseThrow().migrateOnce();
    while (next.awaited() != null) {
      cluster.driver.await(next.awaited().handle((result, failure) -> true));
      next = next.step().get();
    }
    return next.pauseNanos();
  }

  private static List<MigrationProgress> progress(DrivenReplicas cluster, int id) {
    return ReplicaHandle.of(cluster.replica(id)).migrator().orElseThrow().watch().progress();
  }

  private static State stateOf(DrivenReplicas cluster, int id) {
    return cluster.<State>replica(id).read(it -> it).join();
  }

  static LongStream seeds() {
    int sample = Math.max(1, 4 / Integer.getInteger("tests.oneIn", 1));
    return LongStream.range(0, Boolean.getBoolean("tests.full") ? 10 : sample);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void migratesEachRowExactlyOnce(long seed) {
    Random random = new Random(seed);
    Map<Long, String> bodies = new TreeMap<>();
    LongStream.rangeClosed(1, JOBS).forEach(it -> bodies.put(10 * it, "b" + it));
    try (var cluster = filled(MigratedJobs::new)) {
      for (int round = 0; progress(cluster, 1).get(1).finishedSlot() == 0; round++) {
        assertThat(round).as("the migrations end").isLessThan(2000);
        int id = 1 + random.nextInt(3);
        long job = random.nextInt(11 * JOBS);
        switch (random.nextInt(10)) {
          case 0, 1 -> crashDuringAStep(cluster, id, random);
          case 2 -> cluster.node(id).snapshot().join();
          case 3, 4, 5 -> {
            if (isApplied(cluster, id, new Put(job, "r" + round))) {
              bodies.put(job, "r" + round);
            }
          }
          case 6 -> {
            cluster.propose(id, new Delete(job / 10 * 10));
            bodies.remove(job / 10 * 10);
          }
          case 7 -> migrateOnce(cluster, id);
          default -> isApplied(cluster, id, stepOf(cluster, id, random));
        }
      }
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
      for (int id = 1; id <= 3; id++) {
        State state = stateOf(cluster, id);
        assertThat(state.bodies()).isEqualTo(bodies);
        assertThat(state.jobs()).isEmpty();
        assertThat(state.byTenant().values()).containsOnly(new Job(Optional.empty(), 2));
        assertThat(state.byTenant().keySet().stream().map(MigratedJobs.Key::id))
            .containsExactlyInAnyOrderElementsOf(bodies.keySet());
        assertThat(state.expiries().size()).isEqualTo(bodies.size());
      }
    }
  }

  private static MigrationStep stepOf(DrivenReplicas cluster, int id, Random random) {
    var due = ReplicaHandle.of(cluster.replica(id)).migrator().orElseThrow().migrations().due(3);
    return new MigrationStep(due.orElse(FIRST), 3, 1 + random.nextInt(6));
  }

  /** One start in four gives the member a limit that its tables have reached. */
  private static void crashDuringAStep(DrivenReplicas cluster, int id, Random random) {
    int origin = 1 + random.nextInt(3);
    var _ = cluster.replica(origin).propose(stepOf(cluster, origin, random));
    cluster.driver.advance(Duration.ofNanos(random.nextInt(3) * 500_000L));
    cluster.start(
        id,
        MigratedJobs::new,
        random.nextInt(4) == 0 ? Map.of("tables.max-bytes", "1000") : Map.of());
    cluster.rest();
  }

  private static boolean isApplied(DrivenReplicas cluster, int id, Object command) {
    try {
      cluster.propose(id, command);
      return true;
    } catch (CompletionException e) {
      assertThat(((RejectedException) e.getCause()).code()).isEqualTo(ErrorCodes.STATE_FULL);
      return false;
    }
  }

  @Test
  void waitsWhileTheTablesAreFullAndGoesOnWhenTheyHaveRoom() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.start(3, MigratedJobs::new, Map.of("tables.max-bytes", "1000"));
      cluster.rest();

      migrateOnce(cluster, 1);
      cluster.rest();

      for (int id = 1; id <= 3; id++) {
        assertThat(stall(cluster, id)).contains("full");
      }
      assertThat(migrateOnce(cluster, 1)).as("the pause does not grow").isEqualTo(1_000_000_000L);
      assertThat(stateOf(cluster, 1).jobs().hasMigrated(2, 10L)).isFalse();

      cluster.start(3, MigratedJobs::new);
      cluster.rest();
      cluster.rest();
      migrateOnce(cluster, 1);
      cluster.rest();

      assertThat(stateOf(cluster, 1).jobs().hasMigrated(2, 10L)).isTrue();
      for (int id = 1; id <= 3; id++) {
        assertThat(stall(cluster, id)).isEmpty();
      }
    }
  }

  private static String stall(DrivenReplicas cluster, int id) {
    return String.join("\n", cluster.warnings(id, NodeWarning.MIGRATION_STALLED));
  }

  @Test
  void theLeaderWarnsAfterAMinuteIfItsTaskHasNotBegun() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.assertQuietFor(55, () -> stall(cluster, 1) + stall(cluster, 2));

      cluster.rest();
      assertThat(stall(cluster, 1)).contains("'jobs'", "no step has ended for a minute");
      assertThat(stall(cluster, 2)).isEmpty();

      migrateOnce(cluster, 1);
      assertThat(stall(cluster, 1)).isEmpty();
    }
  }

  @Test
  void aNewLeaderWarnsAMinuteAfterTheLastStepOfItsPredecessor() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.assertQuietFor(40, () -> stall(cluster, 2));
      migrateOnce(cluster, 1);
      cluster.assertQuietFor(30, () -> stall(cluster, 2));
      var _ = cluster.node(1).transferLeadership(NodeId.of(2));
      cluster.assertQuietFor(25, () -> stall(cluster, 2));

      cluster.rest();

      assertThat(stall(cluster, 2)).contains("'jobs'", "no step has ended for a minute");
    }
  }

  @Test
  void theLeaderWarnsAfterAMinuteIfItHasYetToApplyTheVersion() {
    try (var cluster = new DrivenReplicas(1, MigratedJobs::new, Map.of("upgrade-delay", "0s"))) {
      cluster.rest();
      cluster.propose(1, new Fill(JOBS));
      cluster.process(1).holdStateMachine(true);
      var _ = cluster.node(1).changeMembers(MembershipEdit::upgrade);
      cluster.assertQuietFor(55, () -> stall(cluster, 1));

      cluster.rest();

      assertThat(stall(cluster, 1)).contains("'jobs'", "no step has ended for a minute");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void theLeaderWarnsAfterAMinuteIfItsStepsTimeOut(int secondsWithoutTask) {
    try (var cluster = filled(MigratedJobs::new)) {
      Migrator own = ReplicaHandle.of(cluster.replica(1)).migrator().orElseThrow();
      Migrator task =
          new Migrator(
              own.migrations(),
              own.watch(),
              cluster.node(1),
              (step, budget, at) -> new StepTrial.Result(1, 0),
              it -> timeOut(cluster),
              it -> false);
      Supplier<String> warning = () -> task.warning().map(NodeWarning::message).orElse("");
      cluster.assertQuietFor(secondsWithoutTask, warning);
      var _ = cluster.node(1).whileLeading(task);
      cluster.assertQuietFor(55 - secondsWithoutTask, warning);

      cluster.rest();

      assertThat(warning.get()).contains("'jobs'", "its steps fail", "TimeoutException");
    }
  }

  private static CompletableFuture<?> timeOut(DrivenReplicas cluster) {
    CompletableFuture<?> outcome = new CompletableFuture<>();
    cluster.driver.after(
        Duration.ofSeconds(10), () -> outcome.completeExceptionally(new TimeoutException()));
    return outcome;
  }

  @Test
  void blamesFullTablesOnAFollowerOnlyOnceTheFailingRowIsRepaired() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.propose(1, new Put(10, MigratedJobs.BAD));
      cluster.start(3, MigratedJobs::new, Map.of("tables.max-bytes", "1000"));
      cluster.rest();
      migrateOnce(cluster, 1);
      cluster.driver.advance(Duration.ofNanos(Migrator.MAX_PAUSE_NANOS));
      assertThat(stall(cluster, 2)).contains("the row 10 ");

      cluster.propose(1, new Delete(10));
      migrateOnce(cluster, 1);
      cluster.rest();

      assertThat(stall(cluster, 2)).contains("full").doesNotContain("the row 10 ");
    }
  }

  private static final class Shrinking extends MigratedJobs {
    @Override
    void moveBody(long id, Job job, Moment at) {
      state().jobs().remove(id);
    }
  }

  @Test
  void doesNotWarnWhileStepsGoOnInFullTables() {
    try (var cluster = filled(Shrinking::new)) {
      cluster.start(3, Shrinking::new, Map.of("tables.max-bytes", "1000"));
      cluster.rest();

      migrateOnce(cluster, 1);
      cluster.driver.advance(Duration.ofSeconds(1));

      assertThat(cluster.warnings(2, NodeWarning.STATE_FULL)).hasSize(1);
      assertThat(stall(cluster, 2)).isEmpty();
    }
  }

  @Test
  void promisesNoEndWhileItMigratesRowsThatWereAddedAheadOfIt() {
    try (var cluster = filled(MigratedJobs::new)) {
      for (int step = 0; step < 2; step++) {
        cluster.driver.advance(Duration.ofSeconds(1));
        cluster.propose(1, new MigrationStep(FIRST, 3, 10));
      }
      assertThat(progress(cluster, 1).get(0).timeLeft()).isPresent();

      LongStream.range(501, 520).forEach(it -> cluster.propose(1, new Put(it, "new")));
      cluster.propose(1, new MigrationStep(FIRST, 3, JOBS - 20));

      assertThat(progress(cluster, 1).get(0).finishedSlot()).isZero();
      assertThat(progress(cluster, 1).get(0).timeLeft()).isEmpty();
    }
  }

  @Test
  void showsAnEmptyKeyOfAFailingRow() {
    var step = new MigrationStep(FIRST, 3, 1);
    var seen = new MigrationWatch.Seen(step, 0, 0, new IllegalStateException(), "", true);

    assertThat(seen.problem()).contains("the row '' with");
  }

  @Test
  void warnsOfAFailingRowOnEveryMemberAndRetriesAfterGrowingPauses() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.propose(1, new Put(10, MigratedJobs.BAD));

      List<Long> pauses =
          List.of(migrateOnce(cluster, 1), migrateOnce(cluster, 1), migrateOnce(cluster, 1));
      cluster.rest();

      assertThat(pauses).containsExactly(100_000_000L, 200_000_000L, 400_000_000L);
      assertThat(cluster.warnings(3, NodeWarning.MIGRATION_STALLED))
          .singleElement()
          .asString()
          .contains("the row 10 ", "IllegalArgumentException")
          .doesNotContain("secret");

      cluster.propose(1, new Put(10, "good"));
      migrateOnce(cluster, 1);
      cluster.rest();

      assertThat(cluster.warnings(3, NodeWarning.MIGRATION_STALLED)).isEmpty();
    }
  }

  @Test
  void ignoresAStepOfAnotherCommandVersion() {
    try (var cluster = filled(MigratedJobs::new)) {
      cluster.propose(1, new MigrationStep(FIRST, 2, 5));

      assertThat(stateOf(cluster, 1).bodies()).isEmpty();
    }
  }

  /** Its function stops a member, unless the command version 4 is active. */
  private static class Fatal extends MigratedJobs {
    @Override
    void moveBody(long id, Job job, Moment at) {
      if (at.commandVersion() < 4) {
        throw new NoClassDefFoundError("Missing");
      }
      super.moveBody(id, job, at);
    }
  }

  private static final class Repaired extends Fatal {
    @Override
    public int newestCommandVersion() {
      return 4;
    }
  }

  @Test
  void pausesAfterASkippedStepUntilTheNextCommandVersion() {
    try (var cluster = filled(Fatal::new)) {
      var _ = cluster.replica(1).propose(new MigrationStep(FIRST, 3, 7));
      cluster.rest();
      String failure = cluster.failure(1).orElseThrow();
      assertThat(failure).contains("a step of 7 rows of the migration of 'jobs'");
      var name = Pattern.compile("skip-commands=(\\S+)").matcher(failure).results().findFirst();
      for (int id = 1; id <= 3; id++) {
        cluster.start(id, Fatal::new, Map.of("skip-commands", name.orElseThrow().group(1)));
      }
      cluster.rest();
      cluster.rest();
      cluster.node(2).snapshot().join();
      cluster.start(2, Fatal::new);
      cluster.rest();
      long slot = cluster.node(2).details().appliedSlot();

      migrateOnce(cluster, 2);

      assertThat(cluster.node(2).details().appliedSlot()).as("nothing is proposed").isEqualTo(slot);
      assertThat(cluster.warnings(2, NodeWarning.MIGRATION_STALLED))
          .singleElement()
          .asString()
          .contains("skipped");
      assertThat(cluster.failed()).isEmpty();

      for (int id = 1; id <= 3; id++) {
        cluster.node(id).snapshot().join();
        cluster.start(id, Repaired::new);
        cluster.rest();
      }
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      cluster.rest();
      migrateOnce(cluster, 2);

      assertThat(stateOf(cluster, 2).bodies()).containsOnlyKeys(10L);
    }
  }
}
