package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.simulation.ModelTrees;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.Stores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Indexes in replicas. {@code IndexRowsTest} has their details. */
class IndexedClusterTest {

  private static final Index<String, String> VALUE = Index.of("value", String.class, it -> it);

  /** Runs steps of the form KEY=VALUE. */
  private static void put(Scripted machine, String step, Moment at) {
    machine.state().rows().put(step.split("=", -1)[0], step.split("=", -1)[1]);
  }

  private static Consumer<Scripted> with(Index<String, ?> index) {
    return it -> it.declareIndex(Scripted.State::rows, index);
  }

  @Test
  void oneMemberAddsAnIndexAndRemovesItAndAgreesWithTheOthers() {
    Index<String, Integer> number = Index.of("number", Integer.class, Integer::valueOf);
    try (var cluster = new ScriptedCluster(3, IndexedClusterTest::put)) {
      List.of("a=1", "b=none").forEach(it -> cluster.propose(it).join());
      cluster.node(3).snapshot().join();

      cluster.start(3, Map.of(), with(number));
      List.of("c=01", "d=many").forEach(it -> cluster.propose(it).join());
      cluster.rest(5);

      assertThatThrownBy(cluster.state(3).rows().by(number, 1)::size)
          .hasMessageContainingAll("'number' of State.rows", "unindexed(…)")
          .hasMessageNotContaining("the row b")
          .hasRootCauseMessage("the function throws for the row b");
      assertThat(cluster.state(3).rows().unindexed(number)).containsOnlyKeys("b", "d");
      assertThat(cluster.warnings(3)).contains(NodeWarning.UNSAFE_STATE);
      assertThat(cluster.node(3).details().statistics().indexes())
          .singleElement()
          .asString()
          .startsWith("rows.number: 2 rows");
      List.of("b=2", "d=3").forEach(it -> cluster.propose(it).join());
      assertThat(cluster.state(3).rows().by(number, 1).values()).containsExactly("1", "01");
      cluster.node(3).snapshot().join();
      cluster.start(3, Map.of());
      cluster.rest(5);
      assertThat(cluster.state(3)).isEqualTo(cluster.state(1));
    }
  }

  record Place(String country, @Nullable String city) {}

  /** Adds a customer as NAME or NAME/CITY, and keeps how many the index then has. */
  static class Customers extends TableMachine<Customers.State, String, Integer> {
    record State(Table<String, Place> places, Table<String, Integer> counts) {}

    static final Index<Place, Place> PLACE = Index.of("place", Place.class, it -> it);

    Customers() {
      declareIndex(State::places, PLACE);
    }

    @Override
    public Integer apply(String name, Moment at) {
      state().places.put(name, new Place("DE", name.contains("/") ? name : null));
      state().counts.put(name, state().places.by(PLACE, "DE").size());
      return state().counts.get(name);
    }
  }

  @Test
  void commandsFindNullComponentsFromLevel15OnAlsoAfterAReplayOrARestore() {
    try (var cluster = DrivenReplicas.atLevel(14, 3, Customers::new)) {
      assertThat(cluster.propose(1, "ann")).isEqualTo(0);
      cluster.rest();
      cluster.node(3).snapshot().join();
      assertThat(cluster.propose(1, "bob/Bonn")).isEqualTo(1);
      Customers.State state = cluster.<Customers.State>replica(1).read(it -> it).join();
      assertThat(state.places.by(Customers.PLACE, "DE")).hasSize(2);

      cluster.driver.serveAt(Levels.OWN);
      List.of(1, 2, 3).forEach(id -> cluster.start(id, Customers::new));
      cluster.rest();
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      assertThat(cluster.propose(1, "eve")).isEqualTo(3);
      List.of(2, 3).forEach(id -> cluster.start(id, Customers::new));
      cluster.rest();

      for (int id = 1; id <= 3; id++) {
        assertThat(cluster.<Customers.State>replica(id).read(Customers.State::counts).join())
            .isEqualTo(Map.of("ann", 0, "bob/Bonn", 1, "eve", 3));
        assertThat(cluster.warnings(id, NodeWarning.UNSAFE_STATE)).isEmpty();
      }
    }
  }

  @Test
  void anErasureOnDiskRemovesTheEntryOfARowThatHasExpiredUnnoticed() {
    Set<String> expired = new HashSet<>(Set.of("old"));
    Index<String, String> valid =
        Index.of("valid", String.class, it -> expired.contains(it) ? null : it);
    try (var cluster = new ScriptedCluster(1, IndexedClusterTest::put)) {
      cluster.start(1, Map.of(), with(valid).andThen(IndexedClusterTest::placeOnDisk));
      List.of("a=old", "b=old", "c=secret").forEach(it -> cluster.propose(it).join());
      expired.add("secret");
      cluster.propose("c=old").join();
      cluster.rest(5);
      assertThat(cluster.node(1).details().statistics().indexes())
          .singleElement()
          .asString()
          .startsWith("rows.valid: 1 row");

      assertThat(cluster.node(1).erase().join().isComplete()).isTrue();

      cluster.rest(5);
      assertThat(cluster.node(1).details().statistics().indexes())
          .singleElement()
          .asString()
          .startsWith("rows.valid: 0 rows");
    }
  }

  private static void placeOnDisk(Scripted machine) {
    try {
      Stores.place(Transactions.of(machine).store(), new ModelTrees());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A unique index is part of {@code apply}, so adding one needs a command version (rule IX6). */
  @Test
  void uniquenessWithoutAVersionStopsOnlyTheMemberThatHasIt() {
    try (var cluster = new ScriptedCluster(3, IndexedClusterTest::put)) {
      cluster.start(3, Map.of(), with(VALUE.unique()));
      cluster.process(3).onFailure(why -> {});
      cluster.process(3).stopOnErrors();

      List.of("a=1", "b=1").forEach(it -> cluster.propose(it).join());
      cluster.rest(10);

      assertThat(cluster.node(3).details().failure()).isPresent();
      assertThat(cluster.state(2).rows()).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void oldDuplicatesHaveAWarningOfTheirOwnUntilACommandChangesThem() {
    try (var cluster = new ScriptedCluster(1, IndexedClusterTest::put)) {
      List.of("a=1", "b=1").forEach(it -> cluster.propose(it).join());
      cluster.node(1).snapshot().join();

      cluster.start(1, Map.of(), with(VALUE.unique()));
      cluster.rest(5);

      assertThat(cluster.warnings(1))
          .contains(NodeWarning.OLD_DUPLICATES)
          .doesNotContain(NodeWarning.UNSAFE_STATE);
      cluster.propose("b=2").join();
      cluster.rest(5);
      assertThat(cluster.warnings(1)).doesNotContain(NodeWarning.OLD_DUPLICATES);
    }
  }

  @Test
  void commandsAndTimersAreCheckedByTheirOwnVersion() {
    Scripted machine =
        new Scripted(
            (it, step, at) -> {
              if (step.startsWith("later ")) {
                it.state().timers().schedule(step, 5);
              }
              put(it, step + (at.timeMillis() < 5 ? "" : "!"), at);
            });
    with(VALUE.uniqueWhen(version -> version >= 2)).accept(machine);
    var served = new ServedMachine<>(machine, MachineTypes.of(machine));

    List.of("a=1!", "b=1!", "later c=1").forEach(it -> served.apply(it, new Moment(1, 1, 1)));
    served.onTime(new Moment(2, 5, 2));

    assertThat(machine.state().timers().parked()).containsExactly("later c=1");
    assertThat(ApplyFailure.failureOf(served.apply("d=1", new Moment(3, 5, 2))))
        .extracting(it -> ((PaxosException) it).code())
        .isEqualTo(ErrorCodes.DUPLICATE);
    assertThat(machine.state().rows().by(VALUE, "1!")).hasSize(2);
    assertThatThrownBy(() -> with(VALUE).accept(machine))
        .hasMessageContaining("in the constructor");
  }

  @Test
  void aClockInAnIndexForReadsFailsThoseAndStopsNoMember() {
    AtomicInteger clock = new AtomicInteger();
    Index<String, Boolean> valid = validAt(clock);
    try (var cluster = new ScriptedCluster(3, IndexedClusterTest::putOrRemove)) {
      for (int id = 1; id <= 3; id++) {
        cluster.start(id, Map.of(), with(valid));
        cluster.rest(5);
      }
      List.of("tea=5", "rice=50").forEach(it -> cluster.propose(it).join());
      cluster.rest(3);

      clock.set(10);
      cluster.propose("tea").join();
      cluster.rest(10);

      for (int id = 1; id <= 3; id++) {
        assertThat(cluster.node(id).details().failure()).isEmpty();
        assertThat(cluster.warnings(id)).contains(NodeWarning.UNSAFE_STATE);
        assertThatThrownBy(cluster.state(id).rows().by(valid)::size)
            .hasMessageContaining("two results");
      }
    }
  }

  @Test
  void aTestClusterFindsASecondResultInAnyUpdate() {
    var cluster =
        TestCluster.start(
            () -> {
              AtomicInteger clock = new AtomicInteger();
              Scripted machine =
                  new Scripted(
                      (it, step, at) -> {
                        clock.set(step.equals("tea=6") ? 10 : 0);
                        put(it, step, at);
                        clock.set(0);
                      });
              with(validAt(clock)).accept(machine);
              return machine;
            });
    List.of("tea=4", "tea=5").forEach(it -> cluster.propose(it).join());

    Throwable failure = catchThrowable(cluster.propose("tea=6")::join);

    assertThatThrownBy(cluster::close)
        .hasMessageContaining("'valid' of State.rows has given two results");
    assertThat(failure).hasMessageContaining("two results");
  }

  private static Index<String, Boolean> validAt(AtomicInteger clock) {
    return Index.of("valid", Boolean.class, it -> Integer.parseInt(it) > clock.get());
  }

  private static void putOrRemove(Scripted machine, String step, Moment at) {
    if (step.contains("=")) {
      put(machine, step, at);
    } else {
      machine.state().rows().remove(step);
    }
  }

  @Test
  void anIndexCountsTowardsTheLimitOfTheTables() {
    try (var cluster = new ScriptedCluster(1, IndexedClusterTest::put)) {
      Map<String, String> limit = Map.of("tables.max-bytes", "1500");
      cluster.start(1, limit);
      cluster.propose("a=" + "x".repeat(1000)).join();
      cluster.propose("b=1").join();

      cluster.start(1, limit, with(VALUE));
      cluster.rest(3);

      assertThatThrownBy(cluster.propose("c=1")::join)
          .cause()
          .extracting(it -> ((PaxosException) it).code())
          .isEqualTo(ErrorCodes.STATE_FULL);
    }
  }

  @Test
  void aTestClusterFindsAnIndexThatARestartWouldChange() {
    AtomicInteger calls = new AtomicInteger();
    var cluster =
        TestCluster.start(
            () -> {
              Scripted machine = new Scripted(IndexedClusterTest::put);
              with(Index.of("calls", Integer.class, it -> calls.incrementAndGet())).accept(machine);
              return machine;
            });

    Throwable failure = catchThrowable(cluster.propose("a=1")::join);

    assertThatThrownBy(cluster::close)
        .hasMessageContaining("'calls' of State.rows would differ after a restart")
        .hasMessageContaining("Its function must depend only on the row");
    assertThat(failure)
        .cause()
        .extracting(it -> ((PaxosException) it).code())
        .isEqualTo(TestCluster.CHECK_FAILED);
  }

  @Test
  void anOverflowInAFunctionGivesTheCallItsSecondRunAlsoIfItIsCaught() {
    Index<String, Boolean> deep = Index.of("deep", Boolean.class, it -> it.matches("(a|b)*"));
    Scripted.Script careless =
        (it, step, at) ->
            it.count(
                catchThrowable(() -> put(it, step, at))
                    + " "
                    + Thread.currentThread().getName().endsWith("stack"));
    try (var cluster = new ScriptedCluster(1, careless)) {
      cluster.start(1, Map.of(), with(deep));

      cluster.propose("a=" + "ab".repeat(8000)).join();

      assertThat(cluster.state(1).rows()).containsOnlyKeys("a", "null true");
      assertThat(cluster.state(1).rows().by(deep, true)).hasSize(1);
    }
  }
}
