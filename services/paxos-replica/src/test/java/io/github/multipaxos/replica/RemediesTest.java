package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules RL3 and RL4: a rollback works, and so does what a refusal tells an operator to do. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class RemediesTest {

  interface HasUsers {
    Table<String, Long> users();
  }

  static class First extends TableMachine<First.State, String, String> {
    record State(Table<String, Long> users, Table<String, Long> guests, Deadlines<String> trials)
        implements HasUsers {}

    First() {
      onDue(State::trials, (name, at) -> state().users().put(name, 1L));
    }

    @Override
    public String apply(String command, Moment at) {
      switch (command) {
        case "invite" -> state().guests().put("guest", 1L);
        case "migrate" -> state().users().put("guest", state().guests().remove("guest"));
        case "trial" -> state().trials().schedule("guest", at.timeMillis() + 100);
        default -> state().users().put(command, 1L);
      }
      return "done";
    }
  }

  /** It has the names of the first release, and stores other keys. */
  static class Wrong extends First {
    @Override
    public String apply(String command, Moment at) {
      return super.apply(command.toLowerCase(Locale.ROOT), at);
    }
  }

  /** Its behaviour lies outside its classes, as if in another jar. */
  static class Configured extends First {
    private final UnaryOperator<String> rule;

    Configured(UnaryOperator<String> rule) {
      this.rule = rule;
    }

    @Override
    public String apply(String command, Moment at) {
      return super.apply(rule.apply(command), at);
    }
  }

  static class WrongAndRaised extends Wrong {
    @Override
    public int digestVersion() {
      return 1;
    }
  }

  static class Discards extends TableMachine<Discards.State, String, String> {
    @RemovedComponents(discard = {"guests", "trials"})
    record State(Table<String, Long> users) implements HasUsers {}

    @Override
    public String apply(String command, Moment at) {
      return "done";
    }
  }

  static class Renames extends TableMachine<Renames.State, String, String> {
    @RemovedComponents(
        value = "users",
        discard = {"guests", "trials"})
    record State(Table<String, Long> people) {}

    @Override
    public String apply(String command, Moment at) {
      state().people().put(command, 1L);
      return "done";
    }
  }

  static class KeepsTheName extends TableMachine<KeepsTheName.State, String, String> {
    @RemovedComponents(discard = {"guests", "trials"})
    record State(@StoredName("users") Table<String, Long> people) implements HasUsers {
      @Override
      public Table<String, Long> users() {
        return people;
      }
    }

    @Override
    public String apply(String command, Moment at) {
      state().people().put(command, 1L);
      return "done";
    }
  }

  private static void assertHasOnly(DrivenReplicas cluster, int id, String user) {
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
    assertThat(cluster.<HasUsers>replica(id).read(it -> Set.copyOf(it.users().keySet())).join())
        .containsExactly(user);
  }

  /** Stops a member just after a command, before the replicas have compared its effect. */
  private static void stopAfterACommand(DrivenReplicas cluster, int id) {
    cluster.rest();
    cluster.propose(id == 3 ? 1 : 3, "Ann");
    long slot = cluster.node(id == 3 ? 1 : 3).details().chosenSlot();
    cluster.driver.await(() -> cluster.node(id).details().appliedSlot() >= slot);
    cluster.stop(id);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCanaryIsRolledBackRightAfterItsFirstWrongCommand(boolean hasOtherNames) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.rest();
      cluster.start(3, hasOtherNames ? WrongAndRaised::new : Wrong::new);
      stopAfterACommand(cluster, 3);

      cluster.start(3, First::new);

      assertHasOnly(cluster, 3, "Ann");
    }
  }

  @Test
  void aCanaryThatNeitherNamesNorClassesShowIsToldWhichFileToDelete() {
    try (var cluster = new DrivenReplicas(3, () -> new Configured(it -> it))) {
      cluster.rest();
      cluster.start(3, () -> new Configured(it -> it.toLowerCase(Locale.ROOT)));
      stopAfterACommand(cluster, 3);

      cluster.start(3, () -> new Configured(it -> it));
      cluster.rest();

      assertThat(cluster.failure(3).orElseThrow()).contains("fact-agreed on this member only");
    }
  }

  @Test
  void theLastMemberOfADeploymentStillGuardsItsLastCommands() {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.rest();
      for (int id : List.of(2, 1)) {
        cluster.start(id, WrongAndRaised::new);
        cluster.rest();
      }
      cluster.driver.elect(1);
      stopAfterACommand(cluster, 3);

      cluster.start(3, WrongAndRaised::new);
      cluster.rest();

      assertThat(cluster.failure(3).orElseThrow()).contains("the table users had 1 row");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"invite migrate", "trial"})
  void aSnapshotAllowsRemovingATableThatHasAffectedAnother(String commands) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      List.of(commands.split(" ", -1)).forEach(it -> cluster.propose(1, it));
      cluster.rest();

      cluster.start(3, Discards::new);
      cluster.rest();

      assertThat(cluster.failure(3).orElseThrow())
          .contains("'paxos snapshot' on every member")
          .doesNotContain("on this member only");
      cluster.start(3, First::new);
      cluster.rest();
      cluster.node(3).snapshot().join();
      cluster.start(3, Discards::new);
      assertHasOnly(cluster, 3, "guest");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRenamedTableIsToldToKeepItsStoredName(boolean hasSnapshot) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.propose(3, "Ann");
      cluster.rest();
      if (hasSnapshot) {
        cluster.node(3).snapshot().join();
      }

      cluster.start(3, Renames::new);
      cluster.rest();

      assertThat(cluster.failure(3).orElseThrow()).contains("its old name with @StoredName");
      cluster.start(3, KeepsTheName::new);
      assertHasOnly(cluster, 3, "Ann");
    }
  }
}
