package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.replica.MigratedJobs.Delete;
import io.github.multipaxos.replica.MigratedJobs.Fill;
import io.github.multipaxos.replica.MigratedJobs.Put;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration's function that does not return (rule RL9). */
class HangingMigrationTest {

  private final List<Integer> hung = new CopyOnWriteArrayList<>();
  private final Semaphore release = new Semaphore(0);

  private final class Hanging extends MigratedJobs {
    private final int member;
    private final long row;

    Hanging(int member, long row) {
      this.member = member;
      this.row = row;
    }

    @Override
    void moveBody(long id, Job job, Moment at) {
      if (id == row) {
        hung.add(member);
        release.acquireUninterruptibly();
      }
      super.moveBody(id, job, at);
    }
  }

  /** The row 10 is the first, and has a step of its own. Only a real thread can hang. */
  @Tag("full")
  @ParameterizedTest
  @ValueSource(longs = {10, 40})
  void hangsOneMemberThatNamesTheRowWhileTheOthersServe(long row) {
    try (var cluster = new Replicas(3, id -> new Hanging(id, row))) {
      try {
        cluster.propose(new Fill(6));
        cluster.node(1).changeMembers(MembershipEdit::upgrade).join();

        cluster.restUntil(() -> stall(cluster, 1).contains("has not returned"));
        cluster.restUntil(() -> cluster.node(1).details().role() != Role.LEADER);
        cluster.rest();

        assertThat(stall(cluster, 1))
            .contains("'jobs'", "version 2", "the row " + row + " ", "restart this node last");
        cluster.replica(2).propose(new Put(70, "new")).join();
        cluster.replica(3).propose(new Delete(row)).join();
        cluster.rest();
        assertThat(hung).containsExactly(1);
      } finally {
        release.release(Integer.MAX_VALUE);
      }

      cluster.restUntil(
          () ->
              ReplicaHandle.of(cluster.replica(2))
                  .migrator()
                  .orElseThrow()
                  .migrations()
                  .due(3)
                  .isEmpty());
      assertThat(stall(cluster, 1)).doesNotContain("has not returned");
    }
  }

  record State(Table<String, Long> open, @Masked Table<String, Long> masked) {}

  static final class Slow extends TableMachine<State, String, String> {
    Slow(Function<State, Table<String, Long>> table, Runnable function) {
      declareMigration(2, table, (key, value, at) -> function.run());
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    @Override
    public String apply(String key, Moment at) {
      state().open.put(key, 1L);
      state().masked.put(key, 1L);
      return key;
    }
  }

  @ParameterizedTest
  @CsvSource({"false, ann", "true, ***"})
  void theTrialOfTheFirstRowNamesItAfter15Seconds(boolean isMasked, String key) {
    var function = new AtomicReference<Runnable>();
    try (var cluster =
        new DrivenReplicas(
            1,
            () -> new Slow(isMasked ? State::masked : State::open, () -> function.get().run()),
            Map.of("upgrade-delay", "0s"))) {
      cluster.propose(1, "ann");
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      cluster.rest();
      List<String> warnings = new ArrayList<>();
      function.set(
          () -> {
            for (long seconds : List.of(0, 14, 1)) {
              cluster.process(1).spend(TimeUnit.SECONDS.toNanos(seconds));
              warnings.addAll(cluster.warnings(1, NodeWarning.MIGRATION_STALLED));
            }
          });

      var step = new MigrationStep(new MigrationName(2, isMasked ? "masked" : "open"), 2, 1);
      var migrator = ReplicaHandle.of(cluster.replica(1)).migrator().orElseThrow();
      migrator.tryStep(step, StepTrial.UNTIMED).join();
      cluster.rest();

      assertThat(warnings)
          .singleElement()
          .asString()
          .contains(step.migration().toString(), "from the row '" + key + "' for 15 seconds");
      assertThat(cluster.warnings(1, NodeWarning.MIGRATION_STALLED)).isEmpty();
      assertThat(migrator.migrations().begun()).isEmpty();
    }
  }

  private static String stall(Replicas cluster, int id) {
    return String.join(
        "\n",
        cluster.warnings(id).stream()
            .filter(it -> it.startsWith(NodeWarning.MIGRATION_STALLED))
            .toList());
  }
}
