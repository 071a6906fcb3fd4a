package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.RemovedComponents;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule RL4 for a state without tables. One with 1,000 accounts is compared by samples. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedRecordsTest {

  /** A command is the number of accounts to write. */
  static class First extends RecordMachine<First.State, Integer, String> {
    record Account(long balance, Optional<String> fax) {}

    record State(SortedMap<Integer, Account> accounts) {}

    First() {
      super(new State(new TreeMap<>()));
    }

    @Override
    public String apply(Integer count, Moment at) {
      for (int i = 0; i < count; i++) {
        state().accounts().put(i, new Account(at.slot(), Optional.of("1234")));
      }
      return "written";
    }
  }

  static class Next extends RecordMachine<Next.State, Integer, String> {
    @RemovedComponents("fax")
    record Account(long balance) {}

    record State(SortedMap<Integer, Account> accounts) {}

    private final int fee;

    Next(int fee) {
      super(new State(new TreeMap<>()));
      this.fee = fee;
    }

    @Override
    public String apply(Integer count, Moment at) {
      for (int i = 0; i < count; i++) {
        state().accounts().put(i, new Account(at.slot() - fee));
      }
      return "written";
    }
  }

  /** A replica awaits its samples only while the replicated time is not behind the real one. */
  private static DrivenReplicas cluster(int level, int size) {
    var cluster = DrivenReplicas.atLevel(level, size, First::new);
    cluster.driver.shiftWallClocks(Duration.ofDays(36_500));
    return cluster;
  }

  private static void assertStopsAndRollsBack(DrivenReplicas cluster, int id, String reason) {
    cluster.rest();
    assertThat(cluster.failed()).containsExactly(id);
    assertThat(cluster.failure(id).orElseThrow()).contains(reason, "state.accounts.balance");
    cluster.start(id, First::new);
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1,1,14", "1,3,15", "1000,1,15", "1000,3,14"})
  void aReplayWithAnotherValueNamesItsComponent(int accounts, int size, int level) {
    try (var cluster = cluster(level, size)) {
      cluster.propose(size, accounts);
      cluster.rest();

      cluster.start(size, () -> new Next(1));

      assertStopsAndRollsBack(cluster, size, "the replay of the log");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void aCanaryThatWritesAnotherValueLaterStopsAlone(int accounts) {
    try (var cluster = cluster(15, 3)) {
      cluster.start(3, () -> new Next(1));
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();

      cluster.propose(1, accounts);

      assertStopsAndRollsBack(cluster, 3, "majority in the digest");
    }
  }

  @Test
  void aCanaryWithALargeStateAnswersNothingBeforeItsFirstSampleIsCompared() {
    try (var cluster = cluster(15, 3)) {
      cluster.propose(1, 1000);
      cluster.rest();
      cluster.node(3).snapshot().join();
      cluster.stop(3);
      cluster.propose(1, 1000);

      cluster.start(3, () -> new Next(1));
      var answer = cluster.replica(3).read(state -> state);

      assertStopsAndRollsBack(cluster, 3, "majority in the digest");
      assertThat(answer).isCompletedExceptionally();
    }
  }

  @ParameterizedTest
  @CsvSource({"2,14", "2,15", "200,15", "1000,15"})
  void aRightReleaseIsRolledBackAndDeployed(int accounts, int level) {
    try (var cluster = cluster(level, 3)) {
      cluster.propose(2, accounts);
      cluster.node(2).snapshot().join();
      cluster.rest();

      for (int step : List.of(3, -3, 3, 2, 1, 1)) {
        int id = Math.abs(step);
        cluster.propose(id, 1);
        cluster.stop(id);
        cluster.start(id, step > 0 ? () -> new Next(0) : First::new);
        cluster.rest();
        cluster.propose(id, accounts);
        cluster.rest();
        assertThat(cluster.failed()).isEmpty();
        assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE)).isEmpty();
      }
    }
  }
}
