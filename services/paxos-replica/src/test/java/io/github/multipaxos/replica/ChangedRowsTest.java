package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule RL4: a record that loses a component is still compared in its other ones. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedRowsTest {

  record Tag(String text) {}

  private static String answerTo(String name) {
    if (name.equals("refused")) {
      throw new RefusedException("refused");
    }
    return "opened";
  }

  /**
   * A command is the name of a customer. "clear" empties the table first, and "refused" is undone.
   */
  static class First extends TableMachine<First.State, String, String> {
    record Address(long zip, String fax) {}

    sealed interface Payment {}

    record Card(long limit, String fax) implements Payment {}

    record Cash() implements Payment {}

    record Referrer(long bonus, String fax, Optional<Referrer> next) {}

    record Account(
        long balance,
        long stars,
        Optional<String> fax,
        Address home,
        List<Address> earlier,
        Map<String, Address> byKind,
        Payment payment,
        Set<Tag> tags,
        Instant since,
        Referrer referrer) {}

    record State(
        Table<String, Account> accounts,
        Cell<Address> office,
        Table<Long, Address> letters,
        Tokens keys) {}

    First() {
      declareOutbox(State::letters, State::keys);
    }

    @Override
    public String apply(String name, Moment at) {
      Address address = new Address(1, "1234");
      if (name.equals("clear")) {
        state().accounts().clear();
      }
      state().accounts().remove("clear");
      state()
          .accounts()
          .put(
              name,
              new Account(
                  at.slot(),
                  1,
                  Optional.of(name).filter(it -> at.slot() % 3 > 0),
                  address,
                  List.of(address, address),
                  Map.of("work", address),
                  name.length() == 3 ? new Card(1, name) : new Cash(),
                  Set.of(new Tag(name)),
                  Instant.ofEpochSecond(1, 1),
                  new Referrer(1, name, Optional.of(new Referrer(2, name, Optional.empty())))));
      state().office().set(address);
      state().letters().put(state().keys().next(at), address);
      return answerTo(name);
    }
  }

  /** Removes a component from every record, adds two, and gives one a default value. */
  static class Next extends TableMachine<Next.State, String, String> {
    @RemovedComponents("fax")
    record Address(long zip) {}

    sealed interface Payment {}

    @RemovedComponents("fax")
    record Card(long limit) implements Payment {}

    record Cash() implements Payment {}

    @RemovedComponents("fax")
    record Referrer(long bonus, Optional<Referrer> next) {}

    @RemovedComponents("fax")
    record Account(
        long balance,
        @DefaultValue("1") long stars,
        @DefaultValue("7") int level,
        List<String> notes,
        Address home,
        List<Address> earlier,
        Map<String, Address> byKind,
        Payment payment,
        Set<Tag> tags,
        Instant since,
        Referrer referrer) {}

    record State(
        Table<String, Account> accounts,
        Cell<Address> office,
        Table<Long, Address> letters,
        Tokens keys) {}

    private final String wrong;

    Next(String wrong) {
      this.wrong = wrong;
      declareOutbox(State::letters, State::keys);
    }

    private long one(String component) {
      return component.equals(wrong) ? 0 : 1;
    }

    @Override
    public String apply(String name, Moment at) {
      if (name.equals("clear")) {
        state().accounts().clear();
      }
      state().accounts().remove("clear");
      state()
          .accounts()
          .put(
              name,
              new Account(
                  at.slot() * one("accounts.balance"),
                  one("accounts.stars"),
                  7,
                  List.of(),
                  new Address(one("accounts.home.zip")),
                  List.of(new Address(1), new Address(one("accounts.earlier.zip"))),
                  Map.of(one("accounts.byKind") == 1 ? "work" : "home", new Address(1)),
                  name.length() == 3 ? new Card(one("accounts.payment.Card.limit")) : new Cash(),
                  Set.of(new Tag(one("accounts.tags.text") == 1 ? name : "")),
                  Instant.ofEpochSecond(1, 1),
                  new Referrer(
                      one("accounts.referrer.bonus"),
                      Optional.of(new Referrer(2, Optional.empty())))));
      state().office().set(new Address(one("office.zip")));
      state().letters().put(state().keys().next(at), new Address(one("letters.zip")));
      return answerTo(name);
    }
  }

  private static void assertStopsAndRollsBack(DrivenReplicas cluster, int id, String reason) {
    cluster.rest();
    assertThat(cluster.failed()).containsExactly(id);
    assertThat(cluster.failure(id).orElseThrow()).contains(reason);
    cluster.start(id, First::new);
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
    assertThat(cluster.<First.State>replica(id).read(it -> it.accounts().get("ann").stars()).join())
        .isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "accounts.balance,3,15",
    "accounts.balance,1,12",
    "accounts.stars,1,14",
    "accounts.home.zip,1,15",
    "accounts.earlier.zip,1,15",
    "accounts.byKind,1,15",
    "accounts.payment.Card.limit,1,15",
    "accounts.tags.text,1,15",
    "accounts.referrer.bonus,1,15",
    "office.zip,1,15",
    "letters.zip,1,15"
  })
  void aReplayWithAnotherValueNamesItsComponent(String wrong, int size, int level) {
    try (var cluster = DrivenReplicas.atLevel(level, size, First::new)) {
      cluster.propose(size, "ann");
      cluster.rest();

      cluster.start(size, () -> new Next(wrong));

      assertStopsAndRollsBack(cluster, size, "other values in " + wrong);
    }
  }

  @Test
  void theSumsOfAnOrderlyStopCoverTheLastCommands() {
    try (var cluster = new DrivenReplicas(1, First::new)) {
      cluster.rest();
      cluster.propose(1, "ann");
      cluster.driver.advance(Duration.ofMillis(1));
      cluster.stop(1);

      cluster.start(1, () -> new Next("accounts.balance"));

      assertStopsAndRollsBack(cluster, 1, "other values in accounts.balance,");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"accounts.balance", "office.zip", "letters.zip"})
  void aCanaryThatWritesAnotherValueLaterStopsAlone(String wrong) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.start(3, () -> new Next(wrong));
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();

      cluster.propose(1, "ann");

      assertStopsAndRollsBack(cluster, 3, wrong);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {14, 15})
  void aRightReleaseIsRolledBackAndDeployedWithSnapshots(int level) {
    Supplier<ReplicaMachine<?, ?, ?>> next = () -> new Next("");
    try (var cluster = DrivenReplicas.atLevel(level, 3, First::new)) {
      // A member that restores its sums must have those of one that has followed every change.
      List.of("eve", "clear", "ann", "ann", "ann", "ann").forEach(it -> cluster.propose(2, it));
      assertThatThrownBy(() -> cluster.propose(2, "refused")).hasMessageContaining("refused");
      cluster.node(2).snapshot().join();
      cluster.node(3).snapshot().join();
      cluster.rest();

      for (int step : List.of(3, -3, 3, 2, -2, 2, 1, 1)) {
        int id = Math.abs(step);
        cluster.propose(id, "ann");
        cluster.stop(id);
        cluster.start(id, step > 0 ? next : First::new);
        cluster.rest();
        cluster.propose(id, step == -2 ? "clear" : "user" + step);
        cluster.rest();
        cluster.node(1).snapshot().join();
        assertThat(cluster.failed()).isEmpty();
      }

      assertThat(cluster.warnings(1, NodeWarning.UNSAFE_STATE)).isEmpty();
      assertThat(cluster.warnings(1, NodeWarning.NOT_COMPARED)).isEmpty();
    }
  }
}
