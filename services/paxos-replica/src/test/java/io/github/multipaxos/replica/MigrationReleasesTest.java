package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.JobReleases.deploy;
import static io.github.multipaxos.replica.JobReleases.step;
import static io.github.multipaxos.replica.JobReleases.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.replica.JobReleases.Jobs;
import io.github.multipaxos.replica.JobReleases.Migrating;
import io.github.multipaxos.table.Table;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments during an unfinished migration, in virtual time (rules RL8 and RL9). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class MigrationReleasesTest {

  static class Narrow extends Jobs<Narrow.State> {
    record Key(long id) {}

    record State(Table<Key, Integer> jobs) {}

    Narrow() {
      declareMigration(2, State::jobs, (key, passes, at) -> state().jobs.put(key, passes + 1));
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    @Override
    public Integer apply(Long id, Moment at) {
      state().jobs.put(new Key(id), 0);
      return state().jobs.size();
    }
  }

  static class Wide extends Jobs<Wide.State> {
    record Key(long id, @DefaultValue("7") int shard) {}

    record State(Table<Key, Integer> jobs) {}

    Wide() {
      declareMigration(2, State::jobs, (key, passes, at) -> state().jobs.put(key, passes + 1));
    }

    @Override
    public Integer apply(Long id, Moment at) {
      state().jobs.put(new Key(id, 7), 0);
      return state().jobs.size();
    }
  }

  /** Member 1 restores the bounds that the others compute again in their replay. */
  @Test
  void letsAKeyGainAComponentWhileItsTableIsMigrated() {
    try (var cluster = new DrivenReplicas(3, Narrow::new, Map.of("upgrade-delay", "0s"))) {
      cluster.rest();
      for (long id = 1; id <= 4; id++) {
        cluster.propose(1, id);
      }
      upgrade(cluster);
      cluster.propose(1, step(2));
      cluster.rest();
      cluster.node(1).snapshot().join();

      deploy(cluster, Wide::new, 1, 2, 3);
      cluster.propose(2, 3L);
      cluster.rest();

      assertThat(cluster.failure(1)).isEmpty();
      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.propose(1, step(9))).isEqualTo(2L);
      assertThat(cluster.<Wide.State>replica(1).read(Wide.State::jobs).join().values())
          .containsExactly(1, 1, 1, 1);
    }
  }

  static class Undeclared extends Jobs<Migrating.State> {
    @Override
    public int newestCommandVersion() {
      return 2;
    }

    @Override
    public Integer apply(Long id, Moment at) {
      return 0;
    }
  }

  /** The other members would ignore the step, and so get another state. */
  @Test
  void rejectsAStepUntilEveryMemberDeclaresItsMigration() {
    try (var cluster = new DrivenReplicas(3, Undeclared::new, Map.of("upgrade-delay", "0s"))) {
      cluster.rest();
      deploy(cluster, Migrating::new, 1);
      upgrade(cluster);

      assertThatThrownBy(() -> cluster.propose(1, step(1)))
          .cause()
          .isInstanceOfSatisfying(
              RejectedException.class,
              it -> assertThat(it.code()).isEqualTo(ErrorCodes.UNREADABLE_COMMAND));

      deploy(cluster, Migrating::new, 2, 3);
      assertThat(cluster.propose(1, step(1))).isEqualTo(0L);
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void foundsAGroupWhileOnlySomeMembersHaveDeletedAMigration(int migrating) {
    AtomicInteger started = new AtomicInteger();
    try (var cluster =
        new DrivenReplicas(
            3,
            () ->
                started.incrementAndGet() <= migrating
                    ? new JobReleases.Migrating()
                    : new JobReleases.Deleted())) {
      cluster.rest();
      for (int id = 1; id <= 3; id++) {
        assertThat(cluster.propose(id, (long) id)).isEqualTo(id);
      }
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
      assertThat(
              cluster.<JobReleases.Migrating.State>replica(1).read(it -> it.byName().size()).join())
          .isEqualTo(3);

      JobReleases.deploy(cluster, JobReleases.Deleted::new, 1, 2, 3);
      assertThat(cluster.propose(1, 4L)).isEqualTo(4);
      JobReleases.deploy(cluster, JobReleases.Migrating::new, 2);

      assertThat(cluster.propose(2, 5L)).as("a rollback migrates nothing").isEqualTo(5);
      assertThat(cluster.failed()).isEmpty();
    }
  }
}
