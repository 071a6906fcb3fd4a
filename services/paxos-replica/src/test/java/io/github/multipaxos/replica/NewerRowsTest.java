package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A migration replaces no row that a command has written meanwhile, unread (rule RL8). */
class NewerRowsTest {

  record State(Table<String, Long> cents, Table<String, Long> prices) {}

  /** Its command runs what the test has set. */
  class Shop extends TableMachine<State, String, Boolean> {
    Shop() {
      declareMigration(
          2,
          State::cents,
          (article, cents, at) -> {
            beforePut.accept(state(), article);
            state().prices().put(article, cents);
            state().cents().remove(article);
          });
    }

    @Override
    public Boolean apply(String any, Moment at) {
      command.accept(state());
      return true;
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }
  }

  private BiConsumer<State, String> beforePut = (state, article) -> {};
  private Consumer<State> command = state -> {};
  private int version = 1;
  private int level = 15;
  private Store<State> store;
  private ServedMachine<State, Object, Object> shop;

  NewerRowsTest() {
    start();
    run(it -> it.cents.putAll(Map.of("rice", 100L, "tea", 100L)));
    run(it -> it.prices.put("rice", 1L));
    version = 2;
  }

  @SuppressWarnings("unchecked") // it takes the library's commands too
  private void start() {
    Shop machine = new Shop();
    store = Stores.place(Transactions.of(machine).store());
    ServedMachine<?, ?, ?> served = new ServedMachine<>(machine, MachineTypes.of(machine));
    shop = (ServedMachine<State, Object, Object>) served;
    store.followLevel(() -> level >= 15);
  }

  private Object apply(Object request) {
    Moment at = new Moment(1, 1, version);
    shop.onTime(at);
    return shop.apply(request, at);
  }

  private void run(Consumer<State> next) {
    command = next;
    apply("");
  }

  private void migrate() {
    apply(new MigrationStep(new MigrationName(2, "cents"), version, 10));
  }

  private Table<Object, Object> notes() {
    return store.table("paxos:newer");
  }

  private void assertHasFinishedWith(Map<String, Long> prices) {
    assertThat(store.state().cents.hasMigratedAll(2)).isTrue();
    assertThat(store.state().prices).isEqualTo(prices);
    assertThat(notes()).isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // The identity is the subject.
  static Stream<Consumer<State>> earlyWrites() {
    return Stream.of(
        it -> it.prices.put("tea", 250L),
        it -> it.prices.put("tea", it.cents.hasMigrated(2, "tea") ? 0 : 250L),
        it -> List.of(it.prices, it.cents).forEach(t -> t.put("tea", t == it.cents ? 1 : 250L)));
  }

  @ParameterizedTest
  @MethodSource("earlyWrites")
  void waitsAlsoAfterARestoreUntilACommandRemovesTheOutdatedRow(Consumer<State> write)
      throws IOException {
    run(write);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    shop.snapshot().writeTo(bytes);
    start();
    shop.restore(new ByteArrayInputStream(bytes.toByteArray()));
    beforePut = (state, article) -> state.prices.get("rice");

    migrate();
    migrate();

    assertThat(store.state().cents).containsOnlyKeys("tea");
    run(it -> it.cents.remove("tea"));
    migrate();
    assertHasFinishedWith(Map.of("rice", 100L, "tea", 250L));
  }

  static Stream<BiConsumer<State, String>> reads() {
    return Stream.of(
        (state, article) -> state.prices.get(article),
        (state, article) -> state.prices.remove(article),
        (state, article) -> state.prices.ceilingEntry(article));
  }

  @ParameterizedTest
  @MethodSource("reads")
  void replacesARowThatItHasRead(BiConsumer<State, String> read) {
    run(it -> it.prices.put("tea", 250L));
    beforePut = read;

    migrate();

    assertHasFinishedWith(Map.of("rice", 100L, "tea", 100L));
  }

  @Test
  void aScanForOneRowIsNoReadForTheNext() {
    run(it -> it.prices.put("tea", 250L));
    beforePut =
        (state, article) ->
            assertThat(article.equals("rice") ? state.prices : state.cents).isNotEmpty();

    migrate();

    assertThat(store.state().prices).containsEntry("tea", 250L);
  }

  static Stream<Consumer<State>> harmlessCommands() {
    return Stream.of(
        it -> it.prices.put("tea", 100L),
        it -> {
          it.prices.put("rice", 250L);
          throw new IllegalStateException("undone");
        },
        it -> {
          it.prices.put("rice", 250L);
          if (!it.cents.hasMigrated(2, "rice")) {
            it.cents.put("rice", 100L);
          }
        });
  }

  @ParameterizedTest
  @MethodSource("harmlessCommands")
  void goesOnAfterACommandThatLosesNothing(Consumer<State> harmless) {
    run(harmless);
    run(it -> {});

    migrate();

    assertHasFinishedWith(Map.of("rice", 100L, "tea", 100L));
  }

  @Test
  void aPartThatIsUndoneLeavesNoNote() {
    run(
        it -> {
          Store<State>.Savepoint before = store.savepoint();
          it.prices.put("rice", 250L);
          before.rollBack();
        });

    assertThat(notes()).isEmpty();
  }

  @Test
  void keepsANoteOnlyForAPresentRowWhileItRuns() {
    run(it -> it.prices.putAll(Map.of("a", 1L, "b", 2L, "c", 3L)));
    run(it -> it.cents.put("d", it.prices.remove("a")));
    assertThat(notes()).hasSize(2);

    run(it -> it.prices.clear());
    assertThat(notes()).isEmpty();

    migrate();
    run(it -> it.prices.put("a", 1L));
    assertThat(notes()).isEmpty();
  }

  @Test
  void belowLevel15ItNotesNothingAndReplacesTheRow() {
    level = 14;
    run(it -> it.prices.put("tea", 250L));
    assertThat(notes()).isEmpty();

    migrate();

    assertHasFinishedWith(Map.of("rice", 100L, "tea", 100L));
  }

  @Test
  void aRehearsalNamesBothRowsAndTheRemedy() {
    try (var cluster = TestCluster.start(Shop::new, 1)) {
      command = it -> it.cents.putAll(Map.of("rice", 100L, "tea", 100L));
      cluster.propose("").join();
      // The replicas share the field. After the upgrade, each of them has run its first value.
      cluster.upgrade();
      command = it -> it.prices.put("tea", 250L);

      assertThatThrownBy(() -> cluster.finishMigrations(() -> cluster.propose("").join()))
          .hasMessageContainingAll("the row 'tea'", "the row tea of State.prices", "hasMigrated");
    }
  }
}
