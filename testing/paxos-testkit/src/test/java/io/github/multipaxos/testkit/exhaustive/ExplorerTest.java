package io.github.multipaxos.testkit.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.record.LogRecord;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code -Dexplore.states} sets how many states the large scopes are followed for. */
@Timeout(900)
@Tag("search")
class ExplorerTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int STATES =
      Integer.getInteger(
          "explore.states", Boolean.getBoolean("tests.full") ? 1_600_000 : 30_000 / ONE_IN);

  /** More than a small scope has. */
  private static final int ALL = 1_600_000;

  private static Exploration explore(Scope scope) {
    Exploration explored = Explorer.explore(scope);
    System.out.printf(
        "%s: %,d states, %,d transitions, depth %d, %,d states of nodes, %,d states a second%n",
        scope,
        explored.states(),
        explored.transitions(),
        explored.depth(),
        explored.nodeStates(),
        explored.statesPerSecond());
    return explored;
  }

  @Test
  void findsNothingInAllThereIsToOneElection() {
    Exploration explored = explore(new Scope(3, 1, 0, 0, false, ALL));

    assertThat(explored.violation()).isEmpty();
    assertThat(explored.isExhausted()).isTrue();
    assertThat(explored.states()).isGreaterThan(2_000);
  }

  @Test
  @Tag("full")
  void findsNothingInAllThereIsToTwoCampaignsOfTwoNodes() {
    Exploration explored = explore(new Scope(2, 2, 0, 0, false, ALL));

    assertThat(explored.violation()).isEmpty();
    assertThat(explored.isExhausted()).isTrue();
  }

  @Test
  void findsNothingWhereTwoLeadersProposeAndNobodyCrashes() {
    assertThat(explore(new Scope(3, 2, 1, 0, false, STATES)).violation()).isEmpty();
  }

  @Test
  void findsNothingWhereANodeCrashesBeforeASync() {
    assertThat(explore(new Scope(3, 2, 2, 1, true, STATES)).violation()).isEmpty();
  }

  @Test
  @Tag("full")
  void findsNothingInAnyStateOfTwoNodesWithAStopSign() {
    Exploration explored = explore(new Scope(2, 1, 1, 0, false, ALL).withStopSign());

    assertThat(explored.violation()).isEmpty();
    assertThat(explored.isExhausted()).isTrue();
    assertThat(explored.nextEpochStates()).isPositive();
  }

  @Test
  @Tag("full")
  void findsNothingWhereThreeNodesChooseAStopSign() {
    Exploration explored = explore(new Scope(3, 1, 0, 0, false, ALL / 8).withStopSign());

    assertThat(explored.violation()).isEmpty();
    assertThat(explored.nextEpochStates()).isPositive();
  }

  @Test
  @Tag("full")
  void visitsTheSameStatesAgain() {
    Scope scope = new Scope(3, 2, 1, 0, false, 20_000);

    Exploration first = Explorer.explore(scope);
    Exploration second = Explorer.explore(scope);

    assertThat(second.states()).isEqualTo(first.states());
    assertThat(second.transitions()).isEqualTo(first.transitions());
    assertThat(second.nodeStates()).isEqualTo(first.nodeStates());
  }

  // What it must find

  private static Exploration.Violation find(Scope scope, FaultInjection faults) {
    Exploration explored = Explorer.explore(scope, faults);
    assertThat(explored.violation()).isPresent();
    return explored.violation().get();
  }

  @Test
  void findsAPromiseForgottenInACrash() {
    FaultInjection forgetful =
        FaultInjection.NONE.recovering(record -> !(record instanceof LogRecord.Promised));

    Exploration.Violation violation = find(new Scope(3, 2, 0, 1, false, 2_000_000), forgetful);

    assertThat(violation.sentence()).contains("promises");
    assertThat(violation.path()).anyMatch(line -> line.startsWith("crash "));
  }

  @Test
  void findsVowsThatDoNotWaitForTheDisk() {
    Exploration.Violation violation =
        find(new Scope(3, 1, 0, 0, true, 100_000), FaultInjection.NONE.withoutWaiting());

    assertThat(violation.sentence()).contains("before it is durable");
  }

  @Test
  @Tag("full")
  void findsPromisesWithoutVotes() {
    FaultInjection silent =
        FaultInjection.NONE.replacing(
            message ->
                message instanceof Promise promise
                    ? new Promise(
                        promise.ballot(),
                        promise.firstSlot(),
                        promise.throughSlot(),
                        promise.chosenThrough(),
                        promise.firstRetained(),
                        new TreeMap<>())
                    : message);

    Exploration.Violation violation = find(new Scope(3, 2, 1, 0, false, 2_000_000), silent);

    assertThat(violation.sentence()).contains("chosen");
    assertThat(violation.path()).anyMatch(line -> line.contains("campaign"));
  }

  @Test
  void findsADecreeThatChangesOnTheWay() {
    FaultInjection forged = FaultInjection.NONE.replacing(ExplorerTest::withoutCommand);

    Exploration.Violation violation = find(new Scope(3, 1, 1, 0, false, 500_000), forged);

    assertThat(violation.sentence()).contains("two decrees");
  }

  private static Message withoutCommand(Message message) {
    return message instanceof Accept accept
        ? new Accept(accept.ballot(), accept.slot(), Noop.INSTANCE, accept.chosenThrough())
        : message;
  }
}
