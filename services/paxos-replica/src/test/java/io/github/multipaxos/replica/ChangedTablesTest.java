package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule RL4: a removal ends the comparison of values only for the tables that it changes. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedTablesTest {

  /** A command is the name of a user. */
  abstract static class Users<S> extends TableMachine<S, String, String> {
    transient boolean isWrong;

    abstract Table<String, String> users();

    abstract void note(String name);

    @Override
    public String apply(String name, Moment at) {
      users().put(name, isWrong ? "wrong" : name + "@example.org");
      note(name);
      return "welcome";
    }
  }

  record Note(String text, int stars) {}

  static class First extends Users<First.State> {
    record State(
        Table<String, String> users,
        Table<String, Note> notes,
        Table<String, Long> cents,
        Cell<String> last) {}

    @Override
    Table<String, String> users() {
      return state().users();
    }

    @Override
    void note(String name) {
      state().notes().put(name, new Note(name, 1));
      state().last().set(name);
    }
  }

  static class WithoutTable extends Users<WithoutTable.State> {
    @RemovedComponents("cents")
    record State(Table<String, String> users, Table<String, Note> notes, Cell<String> last) {}

    @Override
    Table<String, String> users() {
      return state().users();
    }

    @Override
    void note(String name) {
      state().notes().put(name, new Note(name, 1));
      state().last().set(name);
    }
  }

  static class WithoutComponent extends Users<WithoutComponent.State> {
    @RemovedComponents("stars")
    record Note(String text) {}

    @RemovedComponents({"cents", "last"})
    record State(Table<String, String> users, Table<String, Note> notes) {}

    @Override
    Table<String, String> users() {
      return state().users();
    }

    @Override
    void note(String name) {
      state().notes().put(name, new Note(name));
    }
  }

  /** Only its removal allows the default value, which gives equal rows other bytes. */
  static class WithDefault extends Users<WithDefault.State> {
    record Note(String text, @DefaultValue("1") int stars) {}

    @RemovedComponents("cents")
    record State(Table<String, String> users, Table<String, Note> notes, Cell<String> last) {}

    @Override
    Table<String, String> users() {
      return state().users();
    }

    @Override
    void note(String name) {
      state().notes().put(name, new Note(name, 1));
      state().last().set(name);
    }
  }

  static class Discarding extends Users<Discarding.State> {
    @RemovedComponents(
        value = "cents",
        discard = {"notes"})
    record State(Table<String, String> users, Cell<String> last) {}

    @Override
    Table<String, String> users() {
      return state().users();
    }

    @Override
    void note(String name) {
      state().last().set(name);
    }
  }

  static class Sending extends TableMachine<Sending.State, String, String> {
    record State(Table<Long, Note> mails, Tokens keys) {}

    Sending() {
      declareOutbox(State::mails, State::keys);
    }

    @Override
    public String apply(String name, Moment at) {
      state().mails().put(state().keys().next(at), new Note(name, 1));
      return "sent";
    }
  }

  static class SendingLess extends TableMachine<SendingLess.State, String, String> {
    record State(Table<Long, WithoutComponent.Note> mails, Tokens keys) {}

    SendingLess() {
      declareOutbox(State::mails, State::keys);
    }

    @Override
    public String apply(String name, Moment at) {
      state().mails().put(state().keys().next(at), new WithoutComponent.Note(name));
      return "sent";
    }
  }

  enum Change {
    NONE,
    TABLE,
    COMPONENT,
    DEFAULT,
    DISCARD;

    Supplier<ReplicaMachine<?, ?, ?>> release(boolean isWrong) {
      return () -> {
        Users<?> machine =
            switch (this) {
              case NONE -> new First();
              case TABLE -> new WithoutTable();
              case COMPONENT -> new WithoutComponent();
              case DEFAULT -> new WithDefault();
              case DISCARD -> new Discarding();
            };
        machine.isWrong = isWrong;
        return machine;
      };
    }
  }

  private static void assertRollsBack(DrivenReplicas cluster, int id) {
    cluster.start(id, First::new);
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
    assertThat(cluster.<First.State>replica(id).read(it -> it.users().get("ann")).join())
        .isEqualTo("ann@example.org");
  }

  @ParameterizedTest
  @CsvSource({"TABLE,1,14", "TABLE,3,14", "COMPONENT,3,14", "COMPONENT,1,13", "DISCARD,1,14"})
  void aReplayWithAnotherValueNamesItsTable(Change change, int size, int level) {
    try (var cluster = DrivenReplicas.atLevel(level, size, First::new)) {
      cluster.propose(size, "ann");
      cluster.rest();

      cluster.start(size, change.release(true));
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(size);
      assertThat(cluster.failure(size).orElseThrow()).contains("other values in users,");
      assertRollsBack(cluster, size);
    }
  }

  @Test
  void aRemovedTableIsCheckedAgainstTheHashAloneThatAnEarlierLibraryHasStored() {
    try (var cluster = DrivenReplicas.atLevel(13, 1, First::new)) {
      cluster.propose(1, "ann");
      cluster.rest();
      cluster.voidFact(1, "values-0");
      cluster.voidFact(1, "sums-0");

      cluster.start(1, Change.TABLE.release(true));
      cluster.rest();

      assertThat(cluster.failure(1).orElseThrow()).contains("had in the digest, so");
      assertRollsBack(cluster, 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"TABLE,13", "TABLE,14", "COMPONENT,14", "DEFAULT,14", "DISCARD,14"})
  void aCanaryThatWritesAnotherValueLaterStopsAlone(Change change, int level) {
    try (var cluster = DrivenReplicas.atLevel(level, 3, First::new)) {
      cluster.start(3, change.release(true));
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();

      cluster.propose(1, "ann");
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(3);
      assertThat(cluster.failure(3).orElseThrow()).contains("majority in the digest");
      assertRollsBack(cluster, 3);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "COMPONENT"})
  void theValuesOfAnOrderlyStopBindOnlyAReleaseWithOtherNames(Change change) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.start(3, Change.NONE.release(change == Change.NONE));
      cluster.rest();
      cluster.propose(3, "ann");
      cluster.driver.advance(Duration.ofMillis(1));
      cluster.stop(3);

      if (change != Change.NONE) {
        cluster.start(3, change.release(true));
        cluster.rest();
        assertThat(cluster.failure(3).orElseThrow()).contains("other values in users,");
      }

      assertRollsBack(cluster, 3);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "TABLE,13",
    "TABLE,14",
    "COMPONENT,13",
    "COMPONENT,14",
    "DEFAULT,14",
    "DISCARD,14",
    "COMPONENT,15",
    "DEFAULT,15",
    "DISCARD,15"
  })
  void aRightReleaseIsRolledBackAndDeployedUnderLoad(Change change, int level) {
    try (var cluster = DrivenReplicas.atLevel(level, 3, First::new)) {
      cluster.propose(2, "ann");
      cluster.node(2).snapshot().join();
      cluster.rest();

      int users = 0;
      for (int step : List.of(3, -3, 3, 2, 1, 1)) {
        int id = Math.abs(step);
        cluster.propose(id, "user" + users++);
        cluster.stop(id);
        cluster.start(id, step > 0 ? change.release(false) : First::new);
        cluster.rest();
        cluster.propose(id, "user" + users++);
        cluster.rest();
        assertThat(cluster.failed()).isEmpty();
      }

      assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE)).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isEmpty();
    }
  }

  @Test
  void noDigestLeavesOutAnOutboxWhoseRowsItWouldRelease() {
    try (var cluster = DrivenReplicas.atLevel(14, 3, Sending::new)) {
      cluster.start(3, SendingLess::new);
      cluster.rest();
      cluster.propose(1, "ann");
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isEmpty();
      assertThat(cluster.warnings(3, NodeWarning.NOT_COMPARED))
          .singleElement()
          .asString()
          .contains("cannot compare the digest");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "TABLE,14,",
    "COMPONENT,14,the values of last and notes with",
    "COMPONENT,15,the values of last and notes.stars with",
    "DEFAULT,15,"
  })
  void membersNameWhatTheyLeaveOut(Change change, int level, String warning) {
    try (var cluster = DrivenReplicas.atLevel(level, 3, First::new)) {
      cluster.start(3, change.release(false));
      cluster.rest();
      cluster.propose(1, "ann");
      cluster.rest();

      if (warning == null) {
        assertThat(cluster.warnings(3, NodeWarning.NOT_COMPARED)).isEmpty();
      } else {
        assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED))
            .singleElement()
            .asString()
            .contains(warning);
      }
    }
  }
}
