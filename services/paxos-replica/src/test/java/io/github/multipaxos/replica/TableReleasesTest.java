package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.TransactionsTest.assertApplyFailed;
import static io.github.multipaxos.replica.TransactionsTest.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.Ledger.Add;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments of a TableMachine: other types, a bug, its repair, and the move to tables. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class TableReleasesTest {

  private static final Add OVERFLOW = new Add("ann", Long.MAX_VALUE);

  static class First extends TableMachine<First.State, String, Integer> {
    record Row(String name, int age) {}

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new Row(name, 7));
      return state().rows().size();
    }
  }

  static class Gains extends TableMachine<Gains.State, String, Integer> {
    record Row(String name, int age, Optional<String> nick) {}

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new Row(name, 7, Optional.empty()));
      return state().rows().size();
    }
  }

  static class Loses extends TableMachine<Loses.State, String, Integer> {
    @RemovedComponents("age")
    record Row(String name) {}

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new Row(name));
      return state().rows().size();
    }
  }

  static class Nulls extends TableMachine<Nulls.State, String, Integer> {
    record Row(@Nullable String name, int age) {}

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new Row(name, 7));
      return state().rows().size();
    }
  }

  static class Another extends TableMachine<Another.State, String, Integer> {
    record State(Table<Long, String> archive, Table<String, First.Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new First.Row(name, 7));
      return state().rows().size();
    }
  }

  static Stream<Supplier<ReplicaMachine<?, ?, ?>>> releases() {
    return Stream.of(Gains::new, Loses::new, Nulls::new, Another::new);
  }

  private static void restart(Replicas cluster, int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    cluster.stop(id);
    cluster.deploy(any -> release.get());
    cluster.start(id);
  }

  /** Restarts a member, and has the members compare their states after a command of it. */
  private static void roll(Replicas cluster, int id, Supplier<ReplicaMachine<?, ?, ?>> release) {
    restart(cluster, id, release);
    cluster.elect(1);
    cluster.replica(id).propose("by " + id + " " + cluster.node(1).details().appliedSlot()).join();
    cluster.rest();
    assertThat(cluster.failures()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("full")
  void otherTypesAreDeployedAndRolledBackWithoutAnAlarm(Supplier<ReplicaMachine<?, ?, ?>> next) {
    try (var cluster = new Replicas(3, id -> new First())) {
      cluster.propose("ann");
      cluster.caughtUp(2).snapshot().join(); // the other two replay their logs

      roll(cluster, 2, next);
      roll(cluster, 3, next);
      roll(cluster, 3, First::new);
      roll(cluster, 2, First::new);
      for (int id : List.of(2, 3, 1)) {
        roll(cluster, id, next);
      }
      cluster.restartFromSnapshot(3);

      assertThat(cluster.replica(3).propose("bob").join()).isEqualTo(9);
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  static class Renames extends TableMachine<Renames.State, String, Integer> {
    static transient volatile boolean altersRows;

    record Row(@StoredName("name") String login, int age) {
      Row {
        age = altersRows ? 0 : age;
      }
    }

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new Row(name, 7));
      return state().rows().size();
    }
  }

  @Test
  void thePresentNamesInASnapshotDoNotExcuseAnotherDigest() {
    try (var cluster = new Replicas(3, id -> new Renames())) {
      cluster.propose("ann");
      cluster.rest();
      cluster.caughtUp(2).snapshot().join();
      cluster.stop(2);
      Renames.altersRows = true;

      assertThatThrownBy(() -> cluster.start(2)).hasStackTraceContaining("has another digest");
    } finally {
      Renames.altersRows = false;
    }
  }

  static class Narrow extends TableMachine<Narrow.State, String, Integer> {
    enum Row {
      PLAIN
    }

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, Row.PLAIN);
      return 0;
    }
  }

  static class Wide extends TableMachine<Wide.State, String, Integer> {
    enum Row {
      PLAIN,
      GOLD
    }

    record State(Table<String, Row> rows) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, name.equals("gold") ? Row.GOLD : Row.PLAIN);
      return 0;
    }
  }

  @Test
  void aSnapshotIsPutOffWhileARowUsesWhatAMemberCannotRead() {
    try (var cluster = new Replicas(3, id -> new Narrow())) {
      cluster.propose("ann");
      roll(cluster, 2, Wide::new);
      roll(cluster, 1, Wide::new);
      cluster.stop(3);
      cluster.caughtUp(2).snapshot().join();

      cluster.propose("gold");

      assertThatThrownBy(cluster.caughtUp(2).snapshot()::join)
          .hasMessageContaining("member 3 cannot read the constant Row.GOLD");
    }
  }

  static class Urgent extends TableMachine<Urgent.State, String, Integer> {
    enum Rank {
      URGENT,
      LOW
    }

    record State(Table<Rank, String> jobs) {}

    @Override
    public Integer apply(String job, Moment at) {
      state().jobs().put(Rank.LOW, job);
      return 0;
    }
  }

  static class Sorted extends TableMachine<Sorted.State, String, Integer> {
    enum Rank {
      LOW,
      URGENT
    }

    record State(Table<Rank, String> jobs) {}

    @Override
    public Integer apply(String job, Moment at) {
      state().jobs().put(Rank.LOW, job);
      return 0;
    }
  }

  @ParameterizedTest
  @CsvSource({"1,false", "3,false", "3,true"})
  void aReorderedKeyStopsThatMemberWithItsDataIntact(int size, boolean hasSnapshot) {
    try (var cluster = new Replicas(size, id -> new Urgent())) {
      cluster.propose("dust");
      if (hasSnapshot) {
        cluster.caughtUp(size).snapshot().join();
      }
      cluster.stop(size);
      cluster.deploy(id -> new Sorted());

      assertThat(failureOfStart(cluster, size)).contains("keep the order [URGENT, LOW]");

      cluster.deploy(id -> new Urgent());
      cluster.start(size);
      cluster.elect(1);
      assertThat(cluster.<Urgent.State>replica(size).read(Urgent.State::jobs).join())
          .containsValue("dust");
    }
  }

  static class Buggy extends Ledger {
    @Override
    long sum(long one, long other, Moment at) {
      if (other == 13) {
        throw new IllegalStateException("a new bug");
      }
      return super.sum(one, other, at);
    }
  }

  @Test
  void anExceptionOfTheFirstUpgradedMemberStopsOnlyThatOneUntilItIsRolledBack() {
    try (var cluster = new Replicas(3, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      restart(cluster, 3, Buggy::new);

      var result = cluster.replica(3).propose(new Add("ann", 13));

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      // The caller does not hear that the command has failed, because the others have applied it.
      assertThatThrownBy(result::join)
          .cause()
          .hasMessageContaining("differs from that of the majority");
      assertThat(cluster.node(3).details().failure()).isPresent();
      assertThat(cluster.propose(new Add("ann", 1))).isEqualTo(19L);
      restart(cluster, 3, Ledger::new);
      assertThat(read(cluster, 3, Ledger.State::balances)).isEqualTo(Map.of("ann", 19L));
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  static class Counts extends TableMachine<Counts.State, String, Integer> {
    record State(Table<String, Long> all, Table<String, Long> obsolete) {}

    @Override
    public Integer apply(String name, Moment at) {
      state().all().put(name, 7L);
      return 0;
    }
  }

  /** Its digest has another version, and it throws on an old command whose result was empty. */
  static class Tidied extends TableMachine<Tidied.State, String, Integer> {
    @RemovedComponents("obsolete")
    record State(Table<String, Long> all) {}

    @Override
    public Integer apply(String name, Moment at) {
      throw new IllegalStateException("a new bug");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anExceptionOnAnOldCommandIsNoticedAlsoWhileDigestsAreNotCompared(int size) {
    try (var cluster = new Replicas(size, id -> new Counts())) {
      cluster.propose("bob");
      cluster.rest();

      restart(cluster, size, Tidied::new);

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      assertThat(cluster.failures()).hasSize(1);
      restart(cluster, size, Counts::new);
      cluster.elect(1);
      assertThat(cluster.<Counts.State>replica(size).read(Counts.State::all).join())
          .containsOnlyKeys("bob");
    }
  }

  static class Unversioned extends Ledger {
    @Override
    long sum(long one, long other, Moment at) {
      return one + other < 0 ? Long.MAX_VALUE : one + other;
    }
  }

  static class Versioned extends Unversioned {
    @Override
    long sum(long one, long other, Moment at) {
      return at.commandVersion() < 2 ? Math.addExact(one, other) : super.sum(one, other, at);
    }

    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  static class Refusing extends Ledger {
    @Override
    long sum(long one, long other, Moment at) {
      if (one + other < 0) {
        throw new RefusedException("too much");
      }
      return one + other;
    }
  }

  @Test
  void aRepairWithAVersionStopsNobodyWhileAMemberIsDownAndAnotherJoins() {
    try (var cluster = new Replicas(3, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      for (int id : List.of(3, 2, 1)) {
        cluster.stop(id);
        cluster.elect(id == 1 ? 2 : 1);
        assertApplyFailed(cluster.replica(id == 1 ? 2 : 1).propose(OVERFLOW));
        cluster.deploy(any -> new Versioned());
        cluster.start(id);
        assertApplyFailed(cluster.replica(id).propose(OVERFLOW));
        cluster.rest();
      }
      cluster.elect(1);
      cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
      cluster.stop(3);
      cluster.start(4);
      var added = cluster.node(1).changeMembers(it -> it.addLearner(4, cluster.addressOf(4)));
      cluster.restUntil(added::isDone);

      assertThat(cluster.propose(OVERFLOW)).isEqualTo(Long.MAX_VALUE);

      cluster.start(3);
      cluster.rest();
      for (int id = 1; id <= 4; id++) {
        assertThat(read(cluster, id, Ledger.State::balances)).containsValue(Long.MAX_VALUE);
      }
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  /** A call that fails in one release and succeeds in the next needs a version (rule TB6). */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRepairWithoutAVersionStopsOnlyTheUpgradedMember(int size) {
    try (var cluster = new Replicas(size, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      assertApplyFailed(cluster.replica(1).propose(OVERFLOW));
      cluster.rest();

      restart(cluster, size, Unversioned::new);

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      assertThat(cluster.failures()).hasSize(1);
      assertThat(cluster.node(size).details().failure()).isPresent();
      restart(cluster, size, Ledger::new);
      cluster.elect(1);
      assertThat(read(cluster, size, Ledger.State::balances)).isEqualTo(Map.of("ann", 5L));
    }
  }

  @Test
  void anExceptionBecomesARefusalWithoutAVersion() {
    try (var cluster = new Replicas(3, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      assertApplyFailed(cluster.replica(1).client().exec(OVERFLOW));
      cluster.rest();

      restart(cluster, 3, Refusing::new);

      assertApplyFailed(cluster.replica(1).client().exec(OVERFLOW));
      assertThatThrownBy(cluster.replica(3).propose(OVERFLOW)::join)
          .hasMessageEndingWith("too much");
      cluster.rest();
      assertThat(cluster.replica(3).propose(new Add("ann", 1)).join()).isEqualTo(6L);
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  static class InPlace extends RecordMachine<InPlace.State, String, Integer> {
    record State(Map<String, First.Row> rows) {}

    InPlace() {
      super(new State(Map.of()));
    }

    @Override
    public Integer apply(String name, Moment at) {
      state().rows().put(name, new First.Row(name, 7));
      return state().rows().size();
    }
  }

  @ParameterizedTest
  @CsvSource({"1,false,true", "1,true,true", "3,false,true", "3,true,true", "3,true,false"})
  void aChangeOfTheClassInPlaceStopsThatMemberWithItsDataIntact(
      int size, boolean hasSnapshot, boolean isToTables) {
    Supplier<ReplicaMachine<?, ?, ?>> from = isToTables ? InPlace::new : First::new;
    try (var cluster = new Replicas(size, id -> from.get())) {
      cluster.propose("ann");
      if (hasSnapshot) {
        cluster.caughtUp(size).snapshot().join();
      }
      cluster.stop(size);
      cluster.deploy(id -> isToTables ? new First() : new InPlace());

      assertThat(failureOfStart(cluster, size)).contains("TableMachine", "take a backup");

      cluster.deploy(id -> from.get());
      cluster.start(size);
      cluster.elect(1);
      assertThat(cluster.replica(size).propose("bob").join()).isEqualTo(2);
      assertThat(cluster.failures()).isEmpty();
    }
  }

  /** A snapshot is restored within the start, and a log is replayed after it. */
  private static String failureOfStart(Replicas cluster, int id) {
    try {
      cluster.start(id);
    } catch (IllegalStateException e) {
      return e.getMessage();
    }
    cluster.restUntil(() -> !cluster.failures().isEmpty());
    String failure = cluster.node(id).details().failure().orElseThrow();
    cluster.stop(id);
    return failure;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void aBackupMovesToTablesUnlessTheRestoredClusterHasAppliedCommands(
      boolean isMoved, @TempDir Path directory) throws IOException {
    try (var cluster = new Replicas(3, id -> new InPlace())) {
      cluster.propose("ann");
      cluster.node(1).backup(directory.resolve("backup")).join();
      cluster.deploy(id -> isMoved ? new First() : new InPlace());

      cluster.restore(directory.resolve("backup"), directory.resolve("data"));

      var added = cluster.replica(4).propose("bob");
      cluster.restUntil(added::isDone);
      assertThat(added.join()).isEqualTo(2);
      cluster.stop(4);
      try (var again =
          Replica.builder(new First())
              .node(cluster.restoredMember(directory.resolve("data")))
              .start()) {
        var third = again.propose("cy");
        cluster.restUntil(third::isDone);
        if (isMoved) {
          assertThat(third.join()).isEqualTo(3);
        } else {
          assertThat(again.node().details().failure().orElseThrow()).contains("take a backup");
        }
      }
    }
  }
}
