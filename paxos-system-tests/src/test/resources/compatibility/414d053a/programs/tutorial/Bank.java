import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;

class Bank extends TableMachine<Bank.State, Bank.Request, Long> {
  record State(Table<String, Long> balances) {}

  sealed interface Request {}
  record Deposit(String account, int amount) implements Request {}
  record Transfer(String from, String to, int amount) implements Request {}
  record Close(String account) implements Request {}
  record Balance(String account) implements Request {}

  public String name() { return "bank"; } // keeps other clusters and their clients out

  public Long apply(Request command, Moment at) {
    if (command instanceof Deposit it && it.amount() > 0) return add(it.account(), it.amount());
    if (command instanceof Transfer it && it.amount() > 0) {
      if (balance(it.from()) < it.amount()) throw new RefusedException("insufficient funds");
      add(it.to(), it.amount());
      return add(it.from(), -it.amount());
    }
    if (command instanceof Close it) {
      state().balances().remove(it.account());
      return 0L;
    }
    throw new RefusedException("invalid command: " + command);
  }

  public Long query(Request query, Moment at) {
    if (query instanceof Balance it) return balance(it.account());
    throw new RefusedException("invalid query: " + query);
  }

  private long balance(String account) { return state().balances().getOrDefault(account, 0L); }

  private long add(String account, long amount) {
    return state().balances().merge(account, amount, Math::addExact);
  }
}
