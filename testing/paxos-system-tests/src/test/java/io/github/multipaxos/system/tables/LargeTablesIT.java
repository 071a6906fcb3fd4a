package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.system.tables.Depot.Result;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with about a million rows. */
@Tag("full")
class LargeTablesIT {

  @TempDir private Path directory;

  /** A query counts the rows of the index, if the index agrees with a scan. */
  static final class WithIndex extends Churn {
    private static final Index<Long, Long> VALUE = Index.of("value", Long.class, it -> it);

    WithIndex() {
      declareIndex(State::rows, VALUE);
    }

    @Override
    public Result query(Request request, Moment at) {
      var sevens = state().rows().entrySet().stream().filter(it -> it.getValue() == 7);
      assertThat(state().rows().by(VALUE, 7).keySet())
          .containsExactlyElementsOf(sevens.map(it -> new Indexed<>(7L, it.getKey())).toList());
      return new Result(state().rows().by(VALUE).size());
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new WithIndex(), Depot.settings(settings)));
    }
  }

  /** The load never pauses, although a member with the index is slower than those without. */
  private static void deploy(DepotCluster cluster, Class<?> release) throws Exception {
    Churn.underLoad(
        cluster,
        () -> {
          for (var member : cluster.members) {
            // Otherwise each member would also replay what was written while the others caught up.
            member.post("/snapshot", "");
            member.program = release;
            member.restart();
          }
          return null;
        });
    DepotCluster.await(() -> cluster.query(Op.SIZE) == 1_000_000);
    cluster.erase();
    cluster.assertAllRun();
  }

  /** Returns the longest wait of a command when a member dies after ten seconds of load. */
  private static Duration pauseAtTheDeathOf(DepotCluster.Member member, DepotCluster cluster)
      throws Exception {
    return Churn.underLoad(
        cluster,
        () -> {
          pass(Duration.ofSeconds(10));
          member.process.close();
          pass(Duration.ofSeconds(3));
          return null;
        });
  }

  private static void pass(Duration time) {
    Awaitility.await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
  }

  @Test
  void anIndexIsAddedAndRemovedUnderFullLoadAndAnyMemberMayThenDie() throws Exception {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.program = Churn.class);
      cluster.members.forEach(it -> it.options.add("-Xmx800m"));
      cluster.restart();
      IntStream.range(0, 100).forEach(it -> cluster.exec(Op.ADD.of(10_000)));
      cluster.erase(); // The members will build the index from a snapshot and a log.

      deploy(cluster, WithIndex.class);
      assertThat(cluster.member(1).status()).containsPattern("rows.value +1,000,000");

      for (var member : cluster.members) {
        assertThat(pauseAtTheDeathOf(member, cluster)).isLessThan(Duration.ofSeconds(2));
        member.restart();
      }

      deploy(cluster, Churn.class);
      assertThat(cluster.member(1).status()).doesNotContain("rows.value");
    }
  }

  @Test
  void smallRowsAreRefusedWithoutASettingWhileMembersCanStillRestartAndCatchUp() throws Exception {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.program = Churn.class);
      cluster.restart();
      cluster.member(3).process.close();

      long rows = cluster.fill(5000);
      cluster.member(3).restart();
      cluster.erase();
      cluster.restart();

      assertThat(cluster.query(Op.SIZE)).isEqualTo(rows).isGreaterThan(750_000);
      assertThat(cluster.exec(Op.CLEAR.of(0))).isZero();
      cluster.assertAllRun();
    }
  }
}
