package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.MigratedJobs.Delete;
import io.github.multipaxos.replica.MigratedJobs.Fill;
import io.github.multipaxos.replica.MigratedJobs.Job;
import io.github.multipaxos.replica.MigratedJobs.Migrated;
import io.github.multipaxos.replica.MigratedJobs.Put;
import io.github.multipaxos.replica.MigratedJobs.PutOldForm;
import io.github.multipaxos.replica.MigratedJobs.Request;
import io.github.multipaxos.replica.MigratedJobs.State;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.MigrationName;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrations as the author of a state machine sees them (rules RL8 and RL9). */
class MigrationTest {

  private static TestCluster<State, Request, Object> upgraded(
      Supplier<MigratedJobs> release, Request... commands) {
    var cluster = TestCluster.start(release, 1);
    List.of(commands).forEach(it -> cluster.propose(it).join());
    cluster.upgrade();
    return cluster;
  }

  private static List<Long> migrated(TestCluster<State, Request, Object> cluster, Long... ids) {
    return cluster.replica(2).client().call(new Migrated(2, List.of(ids))).join();
  }

  @Test
  void passesEachRowOnceThroughEachMigrationInTheOrderOfTheirVersions(@TempDir Path releases) {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(2))) {
      cluster.finishMigrations();

      Job moved = new Job(Optional.empty(), 2);
      State state = cluster.read(it -> it).join();
      assertThat(state.jobs()).isEmpty();
      assertThat(state.byTenant())
          .isEqualTo(Map.of(MigratedJobs.Key.of(10), moved, MigratedJobs.Key.of(20), moved));
      assertThat(state.bodies()).isEqualTo(Map.of(10L, "b1", 20L, "b2"));
      assertThat(state.expiries().deadlineMillis(MigratedJobs.Key.of(20)))
          .hasValue(MigratedJobs.LEASE_MILLIS + 20);
      assertThat(ReplicaHandle.of(cluster.replica(1)).migrator().orElseThrow().watch().progress())
          .extracting(
              MigrationProgress::version, MigrationProgress::rowsDone, it -> it.finishedSlot() > 0)
          .containsExactly(tuple(2, 2L, true), tuple(3, 2L, true));
      cluster.saveRelease(releases.resolve("3"));
    }
    assertThat(TestCluster.checkReleases(releases, MigratedJobs::new)).doesNotContain("Fill");
  }

  @Test
  void countsAKeyAsMigratedBehindTheCursorAndBeyondTheEnd() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(3))) {
      List<List<Long>> seen = new ArrayList<>();
      Runnable look = () -> seen.add(migrated(cluster, 5L, 10L, 20L, 25L, 30L, 35L));
      Table<Long, Job> version = cluster.read(State::jobs).join();

      look.run();
      cluster.finishMigrations(look);

      assertThat(seen)
          .startsWith(
              List.of(),
              List.of(5L, 10L, 35L),
              List.of(5L, 10L, 20L, 25L, 35L),
              List.of(5L, 10L, 20L, 25L, 30L, 35L));
      assertThat(version.hasMigrated(2, 10L)).as("an earlier version stays as it was").isFalse();
    }
  }

  @Test
  void saysThatAllKeysAreMigratedOnlyAfterTheLastRow() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(3))) {
      List<Boolean> seen = new ArrayList<>();
      Runnable look = () -> seen.add(cluster.read(it -> it.jobs().hasMigratedAll(2)).join());

      look.run();
      cluster.finishMigrations(look);

      assertThat(seen).startsWith(false, false, false, true);
    }
  }

  @Test
  void endsAlthoughCommandsGoOnAppending() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(3))) {
      AtomicLong next = new AtomicLong(100);

      cluster.finishMigrations(
          () -> cluster.propose(new Put(next.getAndIncrement(), "new")).join());

      assertThat(cluster.read(it -> it.byTenant().values()).join())
          .hasSize(3 + 3 + 6)
          .containsOnly(new Job(Optional.empty(), 2));
    }
  }

  @Test
  void letsTheRehearsalShowACommandThatWritesTheOldFormBehindTheCursor() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(3))) {
      cluster.finishMigrations(() -> cluster.propose(new PutOldForm(10)).join());

      assertThat(cluster.read(it -> it.byTenant().get(MigratedJobs.Key.of(10)).body()).join())
          .contains("old");
    }
  }

  @Test
  void keepsNoBoundWhoseRowACommandHasDeleted() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(4))) {
      List<List<Long>> seen = new ArrayList<>();

      cluster.finishMigrations(
          () -> {
            cluster.propose(new Delete(seen.isEmpty() ? 20 : 30)).join();
            cluster.propose(new Delete(40)).join();
            seen.add(migrated(cluster, 20L, 30L, 40L));
          });

      assertThat(seen.get(0)).containsExactly(20L, 40L);
      assertThat(cluster.read(it -> it.byTenant().keySet()).join())
          .containsExactly(MigratedJobs.Key.of(10));
    }
  }

  @Test
  void undoesAFailingRowNamesItAndGoesOnAfterACommandHasRepairedIt() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(3), new Put(20, MigratedJobs.BAD))) {
      assertThatThrownBy(cluster::finishMigrations)
          .hasMessageContainingAll("'jobs' to command version 2", "the row 20", "IllegalArgument")
          .hasRootCauseMessage("a secret body");
      assertThat(cluster.read(State::bodies).join()).containsOnlyKeys(10L);
      assertThat(migrated(cluster, 10L, 20L)).containsExactly(10L);

      cluster.propose(new Put(20, "good")).join();
      cluster.finishMigrations();

      assertThat(cluster.read(it -> it.bodyOf(20)).join()).contains("good");
    }
  }

  @Test
  void refusesAnyOtherWriteToItsOwnTable() {
    List<Consumer<Table<Long, Job>>> writes =
        List.of(it -> it.put(11L, it.get(10L)), it -> it.remove(20L), Table::clear);
    for (Consumer<Table<Long, Job>> write : writes) {
      Supplier<MigratedJobs> release =
          () ->
              new MigratedJobs() {
                @Override
                void moveBody(long id, Job job, Moment at) {
                  write.accept(state().jobs());
                }
              };
      try (var cluster = upgraded(release, new Fill(2))) {
        assertThatThrownBy(cluster::finishMigrations)
            .rootCause()
            .hasMessageContaining("State.jobs may change only the row that it gets");
        assertThat(cluster.read(State::jobs).join()).containsOnlyKeys(10L, 20L);
      }
    }
  }

  @Test
  void letsTheTestClusterFindAFunctionThatReadsAClock() {
    var cluster =
        upgraded(
            () ->
                new MigratedJobs() {
                  @Override
                  void moveBody(long id, Job job, Moment at) {
                    state().bodies().put(id, "at " + System.nanoTime());
                  }
                },
            new Fill(1));

    assertThatThrownBy(cluster::finishMigrations)
        .hasMessageContaining("replicas differ after a step");
    assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
  }

  @Test
  void isFinishedInANewTestClusterAndCannotBeRehearsedBeforeItsVersion() {
    try (var cluster = TestCluster.start(MigratedJobs::new, 2)) {
      assertThat(migrated(cluster, 1L)).containsExactly(1L);
      assertThatThrownBy(cluster::finishMigrations)
          .hasMessageContainingAll("command version 3", "call upgrade() first");
    }
  }

  @Test
  @SuppressWarnings("unchecked") // a client could encode any command
  void refusesAStepFromAClient() {
    try (var cluster = upgraded(MigratedJobs::new, new Fill(1))) {
      var replica = (Replica<State, Object, Object>) (Replica<State, ?, Object>) cluster.replica(1);
      var step = new MigrationStep(new MigrationName(2, "jobs"), 3, 1);

      assertThatThrownBy(() -> replica.client().exec(step).join())
          .hasCauseInstanceOf(RefusedException.class);
      assertThat(migrated(cluster, 10L)).isEmpty();
    }
  }

  @Test
  void namesTheMistakesOfADeclaration() {
    class Twice extends MigratedJobs {
      Twice() {
        declareMigration(2, State::jobs, this::moveBody);
      }
    }
    class First extends MigratedJobs {
      First() {
        declareMigration(1, State::jobs, this::moveBody);
      }
    }
    class Unreachable extends MigratedJobs {
      @Override
      public int newestCommandVersion() {
        return 2;
      }
    }

    assertThatThrownBy(() -> TestCluster.start(Twice::new))
        .hasStackTraceContaining("two migrations");
    assertThatThrownBy(First::new).hasMessageContaining("the command version 1");
    assertThatThrownBy(() -> TestCluster.start(Unreachable::new))
        .hasStackTraceContaining("newestCommandVersion() returns 2");
    assertThatThrownBy(() -> new MigratedJobs().state().bodies().hasMigrated(2, 1L))
        .hasMessageContaining("no migration of 'bodies' for command version 2");
  }

  @Test
  @SuppressWarnings("unchecked") // the codec takes the commands of the library too
  void keepsTheBytesOfAStep() {
    var codec = (Codec<Object>) (Codec<?>) new MigratedJobs().service().requests();
    var step = new MigrationStep(new MigrationName(2, "jobs"), 3, 500);

    byte[] bytes = codec.encode(step);

    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo(
            "827900147061786f733a6d6967726174653a323a6a6f6273a26e636f6d6d616e6456657273696f6e"
                + "1b000000000000000364726f77731b00000000000001f4");
    assertThat(codec.decode(ByteBuffer.wrap(bytes))).isEqualTo(step);
  }
}
