package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule RL5: a result that is equal in two releases stops nobody, although its class differs. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ResultTypesTest {

  record State(Table<String, Long> balances) {}

  static class Narrow extends TableMachine<State, Narrow.Request, Object> {
    sealed interface Request {}

    record Add(int amount) implements Request, Command<Narrow, Integer> {
      @Override
      public Integer applyTo(Narrow bank, Moment at) {
        return bank.shown(bank.state().balances().merge("ann", (long) amount, Long::sum));
      }
    }

    record Close() implements Request, Command<Narrow, Long> {
      @Override
      public Long applyTo(Narrow bank, Moment at) {
        return 0L;
      }
    }

    record Count() implements Request, Command<Narrow, Integer> {
      @Override
      public Integer applyTo(Narrow bank, Moment at) {
        return 0;
      }
    }

    int shown(long balance) {
      return (int) balance;
    }
  }

  static class Wrong extends Narrow {
    @Override
    int shown(long balance) {
      return 0;
    }
  }

  /** Both releases have results of both types, so only their places differ. */
  static class Wide extends TableMachine<State, Wide.Request, Object> {
    sealed interface Request {}

    record Add(int amount) implements Request, Command<Wide, Long> {
      @Override
      public Long applyTo(Wide bank, Moment at) {
        return bank.state().balances().merge("ann", (long) amount, Long::sum);
      }
    }

    record Close() implements Request, Command<Wide, Long> {
      @Override
      public Long applyTo(Wide bank, Moment at) {
        return 0L;
      }
    }

    record Count() implements Request, Command<Wide, Integer> {
      @Override
      public Integer applyTo(Wide bank, Moment at) {
        return 0;
      }
    }
  }

  record Statement(long balance, Deque<String> lines) {}

  /** Has lost one command of {@link Narrow}, and gained one with a new type of result. */
  static class Other extends TableMachine<State, Other.Request, Object> {
    @RemovedComponents("Close")
    sealed interface Request {}

    record Add(int amount) implements Request, Command<Other, Integer> {
      @Override
      public Integer applyTo(Other bank, Moment at) {
        return bank.shown(bank.state().balances().merge("ann", (long) amount, Long::sum));
      }
    }

    record Count() implements Request, Command<Other, Integer> {
      @Override
      public Integer applyTo(Other bank, Moment at) {
        return 0;
      }
    }

    record Print() implements Request, Command<Other, Statement> {
      @Override
      public Statement applyTo(Other bank, Moment at) {
        return new Statement(0, new ArrayDeque<>());
      }
    }

    int shown(long balance) {
      return (int) balance;
    }
  }

  static class OtherAndWrong extends Other {
    @Override
    int shown(long balance) {
      return 0;
    }
  }

  static class OtherDigestAndWrong extends OtherAndWrong {
    @Override
    public int digestOnlyVersion() {
      return 1;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherCommandsHideNoChangedResult(boolean hasSnapshot) {
    try (var cluster = new DrivenReplicas(3, Narrow::new)) {
      cluster.propose(3, new Narrow.Add(50));
      if (hasSnapshot) {
        cluster.node(3).snapshot().join();
      }
      cluster.propose(3, new Narrow.Add(1));
      cluster.rest();

      cluster.start(3, OtherAndWrong::new);
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(3);
      assertThat(cluster.failure(3).orElseThrow()).contains("the results");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherCommandsHideNoChangedResultFromTheCheckOfTheReplay(boolean hasSameDigest) {
    try (var cluster = new DrivenReplicas(1, Narrow::new)) {
      cluster.propose(1, new Narrow.Add(50));
      cluster.rest();

      cluster.start(1, hasSameDigest ? OtherAndWrong::new : OtherDigestAndWrong::new);
      cluster.rest();
      assertThat(cluster.failure(1).orElseThrow()).contains("the replay", "had in the results");

      cluster.start(1, Other::new);
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {13, Versions.NEWEST_LEVEL})
  void aChangedResultOnAllMembersAtOnceIsRefusedAndRolledBack(int level) {
    try (var cluster = DrivenReplicas.atLevel(level, 3, Narrow::new)) {
      cluster.propose(1, new Narrow.Add(50));
      cluster.rest();

      startAtOnce(cluster, Wrong::new);
      assertThat(cluster.failed()).containsExactly(1, 2, 3);
      assertThat(cluster.failure(1).orElseThrow()).contains("the replay", "had in the results");

      startAtOnce(cluster, Narrow::new);
      assertThat(cluster.propose(1, new Narrow.Add(1))).isEqualTo(51);
    }
  }

  private static void startAtOnce(
      DrivenReplicas cluster, Supplier<ReplicaMachine<?, ?, ?>> release) {
    List.of(1, 2, 3).forEach(cluster::kill);
    List.of(1, 2, 3).forEach(id -> cluster.start(id, release));
    cluster.rest();
  }

  @Test
  void aSoleMemberWithTheSameNamesStopsAtOtherResults() {
    try (var cluster = new DrivenReplicas(1, Narrow::new)) {
      cluster.propose(1, new Narrow.Add(50));
      cluster.rest();

      cluster.start(1, Wrong::new);
      cluster.rest();
      assertThat(cluster.failure(1).orElseThrow()).contains("in the results", "command version");

      cluster.start(1, Narrow::new);
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @Test
  void aReleaseWithOtherCommandsIsComparedThroughoutItsDeployment() {
    try (var cluster = new DrivenReplicas(3, Narrow::new)) {
      for (int id = 3; id > 0; id--) {
        cluster.propose(id, new Narrow.Add(-9));
        cluster.node(id).snapshot().join();
        cluster.start(id, Other::new);
        cluster.rest();
        cluster.propose(id, new Other.Add(-9));
        cluster.rest();
        assertThat(cluster.warnings(id, NodeWarning.NOT_COMPARED)).isEmpty();
      }
      cluster.propose(1, new Other.Print());
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isEmpty();
    }
  }

  @Test
  void membersThatHaveWidenedAResultAtDifferentSlotsSoonCompareAgain() {
    try (var cluster = new DrivenReplicas(3, Narrow::new)) {
      for (int id = 3; id > 0; id--) {
        cluster.propose(id, new Narrow.Add(-9));
        cluster.node(id).snapshot().join();
        cluster.start(id, Wide::new);
        cluster.rest();
      }
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isNotEmpty();

      for (int i = 0; i < StateHash.EVERY_SLOTS; i++) {
        cluster.propose(1, new Wide.Add(-9));
      }
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isEmpty();
    }
  }

  @Test
  void aWidenedResultStopsNobody() {
    try (var cluster = new DrivenReplicas(3, Narrow::new)) {
      cluster.start(3, Wide::new);
      cluster.rest();

      assertThat(cluster.propose(3, new Wide.Add(-9))).isEqualTo(-9L);
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
    }
  }

  @Test
  void anotherValueStopsItsMemberAndAsksForACommandVersion() {
    try (var cluster = new DrivenReplicas(3, Narrow::new)) {
      cluster.start(3, Wrong::new);
      cluster.rest();

      cluster.propose(1, new Narrow.Add(-9));
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(3);
      assertThat(cluster.failure(3).orElseThrow())
          .contains("the results", "newestCommandVersion()");
    }
  }
}
