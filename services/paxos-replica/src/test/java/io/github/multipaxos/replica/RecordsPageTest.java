package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Table;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys the changes that docs/use/records.md shows, in commands and in rows at once. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class RecordsPageTest {

  /** Keeps each deposit as a row, and returns the number of rows. */
  abstract static class Release<S, C> extends TableMachine<S, C, Integer> {
    abstract C deposit();

    static <C> int keep(Table<Integer, C> rows, C command) {
      rows.put(rows.size(), command);
      return rows.size();
    }
  }

  static class First extends Release<First.State, First.Request> {
    record State(Table<Integer, Request> rows, Table<String, Long> balances) {}

    sealed interface Request {}

    record Deposit(String account, int amount) implements Request {}

    @Override
    Request deposit() {
      return new Deposit("ann", 5);
    }

    @Override
    public Integer apply(Request command, Moment at) {
      state().balances().put("ann", 1L);
      return keep(state().rows(), command);
    }
  }

  static class Adds extends Release<Adds.State, Adds.Request> {
    record State(Table<Integer, Request> rows, Table<String, Long> balances) {}

    sealed interface Request {}

    record Deposit(String account, int amount, Optional<String> note, @DefaultValue("0") int fee)
        implements Request {}

    @Override
    Request deposit() {
      return new Deposit("ann", 5, Optional.empty(), 0);
    }

    @Override
    public Integer apply(Request command, Moment at) {
      state().balances().put("ann", 1L);
      return keep(state().rows(), command);
    }
  }

  static class Renames extends Release<Renames.State, Renames.Request> {
    record State(Table<Integer, Request> rows, Table<String, Long> balances) {}

    sealed interface Request {}

    @StoredName("Deposit")
    record Payment(@StoredName("account") String receiver, long amount) implements Request {}

    @Override
    Request deposit() {
      return new Payment("ann", 5);
    }

    @Override
    public Integer apply(Request command, Moment at) {
      state().balances().put("ann", 1L);
      return keep(state().rows(), command);
    }
  }

  /** Can read what {@link Adds} has written. */
  static class Removes extends Release<Removes.State, Removes.Request> {
    record State(Table<Integer, Request> rows, Table<String, Long> balances) {}

    sealed interface Request {}

    @RemovedComponents({"note", "fee"})
    record Deposit(String account, int amount) implements Request {}

    @Override
    Request deposit() {
      return new Deposit("ann", 5);
    }

    @Override
    public Integer apply(Request command, Moment at) {
      state().balances().put("ann", 1L);
      return keep(state().rows(), command);
    }
  }

  static class GainsADefault extends Release<GainsADefault.State, GainsADefault.Request> {
    record State(Table<Integer, Request> rows, Table<String, Long> balances) {}

    sealed interface Request {}

    record Deposit(String account, @DefaultValue("5") int amount) implements Request {}

    @Override
    Request deposit() {
      return new Deposit("ann", 6);
    }

    @Override
    public int digestVersion() {
      return 1;
    }

    @Override
    public Integer apply(Request command, Moment at) {
      state().balances().put("ann", 1L);
      return keep(state().rows(), command);
    }
  }

  static class Wraps extends Release<Wraps.State, First.Request> {
    @StoredName("Value")
    record Account(long value) {}

    record State(Table<Integer, First.Request> rows, Table<String, Account> balances) {}

    @Override
    First.Request deposit() {
      return new First.Deposit("ann", 5);
    }

    @Override
    public Integer apply(First.Request command, Moment at) {
      state().balances().put("ann", new Account(1));
      return keep(state().rows(), command);
    }
  }

  static class WideKey extends Release<WideKey.State, First.Request> {
    record State(Table<Long, First.Request> rows, Table<String, Long> balances) {}

    @Override
    First.Request deposit() {
      return new First.Deposit("ann", 5);
    }

    @Override
    public Integer apply(First.Request command, Moment at) {
      state().balances().put("ann", 1L);
      state().rows().put((long) state().rows().size(), command);
      return state().rows().size();
    }
  }

  static class Total extends TableMachine<First.State, First.Request, Total.Count> {
    @StoredName("Value")
    record Count(int value) {}

    @Override
    public Count apply(First.Request command, Moment at) {
      state().balances().put("ann", 1L);
      return new Count(Release.keep(state().rows(), command));
    }
  }

  static Stream<Supplier<Release<?, ?>>> safeReleases() {
    return Stream.of(Adds::new, Renames::new, Removes::new, GainsADefault::new, WideKey::new);
  }

  private static void deploy(
      Replicas cluster, int id, Supplier<? extends ReplicaMachine<?, ?, ?>> release) {
    cluster.stop(id);
    cluster.deploy(any -> release.get());
    cluster.start(id);
    cluster.elect(1);
  }

  @ParameterizedTest
  @MethodSource("safeReleases")
  @Tag("full")
  void aSafeChangeKeepsEveryRowAndStopsNoMember(Supplier<Release<?, ?>> next) {
    try (var cluster = new Replicas(3, id -> new First())) {
      int rows = (int) cluster.propose(new First().deposit());
      cluster.caughtUp(2).snapshot().join(); // the other two replay their logs

      for (int id : List.of(2, 3, 1)) {
        deploy(cluster, id, next);
        assertThat(cluster.replica(id).propose(next.get().deposit()).join()).isEqualTo(++rows);
        cluster.rest();
      }

      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void aRowThatBecomesARecordStopsTheMemberUntilItIsRolledBack() {
    try (var cluster = new Replicas(1, id -> new First())) {
      cluster.propose(new First().deposit());
      cluster.node(1).snapshot().join();

      assertThatThrownBy(() -> deploy(cluster, 1, Wraps::new))
          .hasMessageContaining("State.balances");

      cluster.deploy(id -> new First());
      cluster.start(1);
      cluster.elect(1);
      assertThat(cluster.propose(new First().deposit())).isEqualTo(2);
    }
  }

  static class ShortKey extends TableMachine<ShortKey.State, String, Long> {
    record Key(String account) {}

    record State(Table<Key, Long> rows) {}

    @Override
    public Long apply(String account, Moment at) {
      return state().rows().merge(new Key(account), 1L, Long::sum);
    }
  }

  static class LongKey extends TableMachine<LongKey.State, String, Long> {
    record Key(String account, @DefaultValue("EUR") String currency) {}

    record State(Table<Key, Long> rows) {}

    @Override
    public Long apply(String account, Moment at) {
      return state().rows().merge(new Key(account, "EUR"), 1L, Long::sum);
    }
  }

  @Test
  void aKeyGainsAComponentWithADefault() {
    try (var cluster = new Replicas(3, id -> new ShortKey())) {
      cluster.propose("ann");
      cluster.caughtUp(2).snapshot().join();

      deploy(cluster, 2, LongKey::new);

      assertThat(cluster.replica(2).propose("ann").join()).isEqualTo(2L);
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void aResultBecomesARecord() {
    try (var cluster = new Replicas(3, id -> new First())) {
      cluster.replica(1).client().exec(new First().deposit()).join();
      cluster.caughtUp(2).snapshot().join();

      deploy(cluster, 2, Total::new);

      assertThat(cluster.replica(2).propose(new First().deposit()).join())
          .isEqualTo(new Total.Count(2));
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void aCommandThatUsesANewComponentIsRejectedUntilEveryMemberHasIt() {
    var withNote = new Adds.Deposit("ann", 5, Optional.of("rent"), 0);
    try (var cluster = new Replicas(3, id -> new First())) {
      deploy(cluster, 2, Adds::new);
      deploy(cluster, 3, Adds::new);
      cluster.rest();
      assertThatThrownBy(cluster.replica(2).propose(withNote)::join)
          .cause()
          .isInstanceOfSatisfying(
              RejectedException.class,
              it -> assertThat(it.code()).isEqualTo(ErrorCodes.UNREADABLE_COMMAND));

      deploy(cluster, 1, Adds::new);
      cluster.rest();

      assertThat(cluster.replica(2).propose(withNote).join()).isEqualTo(1);
    }
  }

  static class Exchange extends TableMachine<Exchange.State, Currency, Integer> {
    record State(Table<Integer, Currency> rows) {}

    @Override
    protected List<Converter<?>> converters() {
      return List.of(
          Converter.of(
              Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));
    }

    @Override
    public Integer apply(Currency command, Moment at) {
      return Release.keep(state().rows(), command);
    }
  }

  @Test
  void aConverterStoresAnotherClass() {
    Currency euro = Currency.getInstance("EUR");
    try (var cluster = TestCluster.start(Exchange::new)) {
      cluster.propose(euro).join();

      assertThat(cluster.read(Exchange.State::rows).join()).containsValue(euro);
    }
  }
}
