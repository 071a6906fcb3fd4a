package io.github.multipaxos.replica.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/use/replica.md. */
class ReplicaPageTest {

  /** A bank with one command. */
  static class Bank extends TableMachine<Bank.State, Bank.Deposit, Long> {
    record State(Table<String, Long> balances) {}

    record Deposit(String account, int amount) {}

    @Override
    public Long apply(Deposit it, Moment at) {
      return state().balances().merge(it.account(), (long) it.amount(), Math::addExact);
    }
  }

  /** Answers a deposit with the number of entries that its account has. */
  static class History extends TableMachine<History.State, Bank.Deposit, Integer> {
    record EntryKey(String account, long number) {}

    record State(Table<String, Long> balances, Table<EntryKey, Long> history, Tokens numbers) {}

    @Override
    public Integer apply(Bank.Deposit deposit, Moment at) {
      addToHistory(deposit.account(), deposit.amount(), at);
      return historyOf(deposit.account()).size();
    }

    private void addToHistory(String account, long amount, Moment at) {
      state().history().put(new EntryKey(account, state().numbers().next(at)), amount);
    }

    private Table<EntryKey, Long> historyOf(String account) {
      return state().history().startingWith(account);
    }
  }

  @Test
  void keepsTheEntriesOfEachAccountInARange() {
    try (var cluster = TestCluster.start(History::new)) {
      cluster.propose(new Bank.Deposit("ann", 5)).join();
      cluster.propose(new Bank.Deposit("anna", 6)).join();

      assertThat(cluster.propose(new Bank.Deposit("ann", 7)).join()).isEqualTo(2);
    }
  }

  @Test
  void scansATableThatLaterCommandsDoNotChange() {
    try (var cluster = TestCluster.start(Bank::new)) {
      var bank = cluster.replica(1);
      bank.propose(new Bank.Deposit("bob", 7)).join();

      long balance = bank.propose(new Bank.Deposit("ann", 50)).join();
      Map<String, Long> balances = bank.read(Bank.State::balances).join();
      long total = balances.values().stream().mapToLong(Long::longValue).sum();

      bank.propose(new Bank.Deposit("ann", 1)).join();
      assertThat(balance).isEqualTo(50);
      assertThat(total).isEqualTo(57);
      assertThat(balances).containsEntry("ann", 50L);
    }
  }

  static class Customers extends TableMachine<Customers.State, Customers.Customer, Long> {
    record Customer(String mail, String city) {}

    record State(Table<Long, Customer> customers, Tokens ids) {}

    static final Index<Customer, String> CITY = Index.of("city", String.class, Customer::city);
    static final Index<Customer, String> MAIL =
        Index.of("mail", String.class, Customer::mail).unique();

    Customers() {
      declareIndex(State::customers, CITY);
      declareIndex(State::customers, MAIL);
    }

    @Override
    public Long apply(Customer customer, Moment at) {
      long id = state().ids().next(at);
      state().customers().put(id, customer);
      return id;
    }

    static List<Customer> firstTenIn(String city, State state) {
      return state.customers().by(CITY, city).values().stream().limit(10).toList();
    }
  }

  @Test
  void findsCustomersByTheirCityAndRefusesATakenAddress() {
    try (var cluster = TestCluster.start(Customers::new)) {
      var ann = new Customers.Customer("ann@example.org", "Oslo");
      cluster.propose(ann).join();
      cluster.propose(new Customers.Customer("bob@example.org", "Rome")).join();

      assertThatThrownBy(cluster.propose(ann)::join).hasMessageContaining("the index 'mail'");
      assertThat(cluster.read(it -> Customers.firstTenIn("Oslo", it)).join()).containsExactly(ann);
    }
  }
}
