package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rules RL3 and RL4: releases that would lose acknowledged rows, while their digests cannot be
 * compared. A command is a name and a mail address, such as {@code ann@family}.
 */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class TableLossTest {

  private static final Index<String, String> MAIL = Index.of("mail", String.class, it -> it);

  interface HasUsers {
    Table<String, String> users();
  }

  private static String register(HasUsers state, String command) {
    String[] words = command.split("@", -1);
    state.users().put(words[0], words[1]);
    return "welcome";
  }

  record Settings(String motto) {}

  static class First extends TableMachine<First.State, String, String> {
    record State(
        Table<String, String> users,
        Table<String, Long> audit,
        Deadlines<String> trials,
        Cell<Settings> settings)
        implements HasUsers {}

    First() {
      onDue(State::trials, (name, at) -> {});
    }

    @Override
    public String apply(String command, Moment at) {
      if (command.startsWith("trial")) {
        state().trials().schedule(command, Long.MAX_VALUE / 2);
      } else if (command.equals("forget")) {
        state().audit().clear();
      } else {
        state().settings().set(new Settings("hello"));
        state().audit().put(command, 1L);
        return register(state(), command);
      }
      return "done";
    }
  }

  /** It changes a result, raises the version for that, and makes an index unique by mistake. */
  static class Unique extends First {
    Unique() {
      declareIndex(State::users, MAIL.unique());
    }

    @Override
    public int digestVersion() {
      return 1;
    }
  }

  static class Raised extends First {
    @Override
    public int digestVersion() {
      return 1;
    }
  }

  static class Removes extends TableMachine<Removes.State, String, String> {
    @RemovedComponents({"audit", "trials", "settings"})
    record State(Table<String, String> users) implements HasUsers {}

    @Override
    public String apply(String command, Moment at) {
      return command.contains("@") ? register(state(), command) : "done";
    }
  }

  static class Discards extends TableMachine<Discards.State, String, String> {
    @RemovedComponents(
        value = "settings",
        discard = {"audit", "trials"})
    record State(Table<String, String> users) implements HasUsers {}

    @Override
    public String apply(String command, Moment at) {
      return command.contains("@") ? register(state(), command) : "done";
    }
  }

  static class DiscardsAndUnique extends Discards {
    DiscardsAndUnique() {
      declareIndex(State::users, MAIL.unique());
    }

    @Override
    public int digestVersion() {
      return 1;
    }
  }

  /** A release that loses rows, and what its member must say. */
  enum Harm {
    UNIQUE(Unique::new, "the table users had 2 rows, and now has 1"),
    DISCARD_AND_UNIQUE(DiscardsAndUnique::new, "the table users had 2 rows, and now has 1"),
    REMOVAL(Removes::new, "the table audit had 2 rows, and this release lacks it");

    @SuppressWarnings("ImmutableEnumChecker") // a constructor
    private final Supplier<ReplicaMachine<?, ?, ?>> release;

    private final String message;

    Harm(Supplier<ReplicaMachine<?, ?, ?>> release, String message) {
      this.release = release;
      this.message = message;
    }
  }

  private static Set<String> users(DrivenReplicas cluster, int id) {
    return cluster.<HasUsers>replica(id).read(it -> Set.copyOf(it.users().keySet())).join();
  }

  private static void assertRollsBack(DrivenReplicas cluster, int id) {
    cluster.start(id, First::new);
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
    assertThat(users(cluster, id)).containsExactlyInAnyOrder("ann", "bob");
    assertThat(cluster.<First.State>replica(id).read(it -> it.audit().size()).join()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "UNIQUE,1,false",
    "UNIQUE,3,false",
    "UNIQUE,3,true",
    "DISCARD_AND_UNIQUE,1,true",
    "DISCARD_AND_UNIQUE,3,false",
    "REMOVAL,1,false",
    "REMOVAL,3,false"
  })
  void aReplayThatLosesARowNamesItsTableAfterACrash(Harm harm, int size, boolean hasSnapshot) {
    try (var cluster = new DrivenReplicas(size, First::new)) {
      cluster.propose(size, "ann@family");
      if (hasSnapshot) {
        cluster.node(size).snapshot().join();
      }
      cluster.propose(size, "bob@family");
      cluster.rest();

      cluster.start(size, harm.release);
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(size);
      assertThat(cluster.failure(size).orElseThrow())
          .contains(harm.message, "uniqueWhen", "discard");
      assertRollsBack(cluster, size);
    }
  }

  @ParameterizedTest
  @EnumSource
  void anOrderlyStopOfAllMembersCoversTheirLastCommands(Harm harm) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.rest();
      cluster.propose(1, "ann@family");
      cluster.propose(1, "bob@family");
      cluster.driver.advance(Duration.ofMillis(150));
      List<Integer> all = List.of(3, 2, 1);
      all.forEach(cluster::stop);

      all.forEach(id -> cluster.start(id, harm.release));
      cluster.rest();

      assertThat(cluster.failed()).hasSizeGreaterThan(1);
      assertThat(cluster.failure(1).orElseThrow()).contains(harm.message);
      cluster.start(3, First::new);
      cluster.start(2, First::new);
      assertRollsBack(cluster, 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"UNIQUE,3", "UNIQUE,1", "DISCARD_AND_UNIQUE,3", "REMOVAL,2"})
  void aCanaryThatLosesALaterRowStopsAlone(Harm harm, int canary) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.start(canary, harm.release);
      cluster.rest();
      cluster.driver.elect(1);
      assertThat(cluster.failed()).isEmpty();

      int other = canary == 2 ? 3 : 2;
      cluster.propose(other, "ann@family");
      cluster.propose(other, "bob@family");
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(canary);
      assertThat(cluster.failure(canary).orElseThrow()).contains("the keys of the tables");
      assertRollsBack(cluster, canary);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aCanaryWhoseKeysNoMajorityHasConfirmedIsRolledBackAfterAnOrderlyStop(int size) {
    try (var cluster = new DrivenReplicas(size, First::new)) {
      cluster.start(2, Unique::new);
      cluster.rest();
      cluster.kill(3);
      cluster.propose(1, "ann@family");
      cluster.propose(1, "bob@family");
      cluster.rest();
      assertThat(cluster.failed()).containsExactly(1);

      cluster.stop(2);
      cluster.start(1, First::new);

      assertRollsBack(cluster, 2);
    }
  }

  @Test
  void theOnlyReplicaThatRunsBesideAWitnessChecksItsReplayAfterAnOrderlyStop() {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")).join();
      cluster.rest();
      cluster.kill(2);
      cluster.propose(1, "ann@family");
      cluster.propose(1, "bob@family");
      cluster.rest();
      cluster.stop(1);

      cluster.start(1, Unique::new);
      cluster.rest();

      assertThat(cluster.failure(1).orElseThrow()).contains(Harm.UNIQUE.message);
    }
  }

  @Test
  void aMemberClosesAlthoughItsStoreHasJustFailed() throws ReflectiveOperationException {
    First machine = new First();
    try (var cluster = new DrivenReplicas(1, () -> machine)) {
      cluster.propose(1, "ann@family");
      cluster.propose(1, "bob@family");
      cluster.rest();
      Stores.failARead(Transactions.of(machine).store());

      cluster.stop(1);

      assertRollsBack(cluster, 1);
    }
  }

  @Test
  void aCanaryBesideAWitnessOpensADisputeUntilItIsRolledBack() {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")).join();
      cluster.start(2, Unique::new);
      cluster.rest();

      cluster.propose(1, "ann@family");
      cluster.propose(1, "bob@family");
      cluster.rest();

      assertThat(cluster.warnings(1, NodeWarning.STATE_DISPUTED))
          .singleElement()
          .asString()
          .contains("the keys of the tables");
      assertRollsBack(cluster, 2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRestoreCountsTheRowsOfRemovedTablesAndDeadlines(int size) {
    try (var cluster = new DrivenReplicas(size, First::new)) {
      List.of("ann@family", "bob@family", "trial").forEach(it -> cluster.propose(size, it));
      cluster.node(size).snapshot().join();

      cluster.start(size, Removes::new);

      assertThat(cluster.failure(size).orElseThrow())
          .contains("the table audit with 2 rows and the table trials with 1 row")
          .contains("@RemovedComponents(discard = {\"audit\", \"trials\"})")
          .doesNotContain("settings");
      assertRollsBack(cluster, size);
    }
  }

  @Test
  void aSnapshotFromBelowLevel12OnlyWarnsOfThem() {
    try (var cluster = DrivenReplicas.atLevel(11, 1, First::new)) {
      cluster.propose(1, "ann@family");
      cluster.node(1).snapshot().join();
      cluster.driver.serveAt(Levels.OWN);
      cluster.start(1, First::new);
      cluster.propose(1, "forget");
      cluster.rest();

      cluster.start(1, Removes::new);
      cluster.rest();

      assertThat(users(cluster, 1)).containsExactly("ann");
      assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE))
          .singleElement()
          .asString()
          .contains("the table audit with 1 row");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = "emptied")
  void aHarmlessReleaseIsDeployedAndRolledBackUnderLoad(String change) {
    Supplier<ReplicaMachine<?, ?, ?>> next =
        switch (change) {
          case "raised" -> Raised::new;
          case "emptied" -> Removes::new;
          default -> Discards::new;
        };
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.propose(2, "ann@family");
      if (change.equals("emptied")) {
        cluster.propose(2, "forget");
      }
      cluster.node(2).snapshot().join();
      cluster.rest();

      List<Integer> steps = List.of(3, -3, 3, 2, 1);
      for (int step = 0; step < steps.size(); step++) {
        int id = Math.abs(steps.get(step));
        cluster.stop(id);
        cluster.start(id, steps.get(step) > 0 ? next : First::new);
        cluster.rest();
        cluster.propose(id, change.equals("emptied") ? "forget" : "user" + step + "@work");
        cluster.rest();
        assertThat(cluster.failed()).isEmpty();
      }

      assertThat(users(cluster, 3)).hasSize(change.equals("emptied") ? 1 : 6);
      assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raised", "discarded"})
  @Tag("full")
  void otherHarmlessReleasesAreDeployedAndRolledBackUnderLoad(String change) {
    aHarmlessReleaseIsDeployedAndRolledBackUnderLoad(change);
  }
}
