import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.*;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.*;
import java.util.List;

class Bank extends TableMachine<Bank.State, Bank.Request, Object> {
  record State(Table<String, Long> balances) {
    long balance(String account) { return balances.getOrDefault(account, 0L); }
  }

  static final Index<Long, Boolean> EMPTY = Index.of("empty", Boolean.class, balance -> balance == 0);

  Bank() { declareIndex(State::balances, EMPTY); }

  public String name() { return "bank"; } // keeps other clusters and their clients out

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request, Command<Bank, Long> {
    public Long applyTo(Bank bank, Moment at) { return bank.add(account, positive(amount)); }
  }

  record Transfer(String from, String to, int amount) implements Request, Command<Bank, Long> {
    public Long applyTo(Bank bank, Moment at) {
      if (bank.state().balance(from) < amount) throw new RefusedException("insufficient funds");
      bank.add(to, positive(amount));
      return bank.add(from, -amount);
    }
  }

  record Close(String account) implements Request, Command<Bank, Boolean> {
    public Boolean applyTo(Bank bank, Moment at) { return bank.state().balances().remove(account) != null; }
  }

  record Balance(String account) implements Request, Query<State, Long> {
    public Long readFrom(State state, Moment at) { return state.balance(account); }
  }

  record EmptyAccounts(String after) implements Request, Query<State, List<String>> {
    public List<String> readFrom(State state, Moment at) {
      var rest = state.balances().by(EMPTY, true).tailMap(new Indexed<>(true, after), false);
      return rest.keySet().stream().limit(100).map(Indexed::key).toList();
    }
  }

  private long add(String account, long amount) {
    return state().balances().merge(account, amount, Math::addExact);
  }

  private static int positive(int amount) {
    if (amount <= 0) throw new RefusedException("the amount must be positive");
    return amount;
  }
}
