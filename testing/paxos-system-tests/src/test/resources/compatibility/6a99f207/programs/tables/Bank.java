import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;

/** The tutorial's bank with the additions of docs/use/timers.md and docs/use/watches.md. */
class Bank extends TableMachine<Bank.State, Bank.Request, Object> {

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request, Command<Bank, Long> {
    @Override
    public Long applyTo(Bank bank, Moment at) {
      return bank.add(account, positive(amount));
    }
  }

  record Transfer(String from, String to, int amount) implements Request, Command<Bank, Long> {
    @Override
    public Long applyTo(Bank bank, Moment at) {
      if (bank.state().balance(from) < amount) {
        throw new RefusedException("insufficient funds");
      }
      bank.add(to, positive(amount));
      return bank.add(from, -amount);
    }
  }

  record Balance(String account) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.balance(account);
    }
  }

  /** A deposit whose event is lost, so that every watch gets a gap. */
  record UnseenDeposit(String account, int amount) implements Request, Command<Bank, Long> {
    @Override
    public Long applyTo(Bank bank, Moment at) {
      bank.feed().publishGap();
      return bank.state().balances().merge(account, (long) amount, Math::addExact);
    }
  }

  record Hold(String account, int amount) implements Request, Command<Bank, Long> {
    @Override
    public Long applyTo(Bank bank, Moment at) {
      if (bank.state().balance(account) < amount) {
        throw new RefusedException("insufficient funds");
      }
      bank.add(account, -positive(amount));
      long id = bank.state().ids().next(at);
      bank.state().holds().put(id, this);
      bank.state().expiries().schedule(id, at.timeMillis() + 600_000); // in ten minutes
      return id;
    }
  }

  record State(
      Table<String, Long> balances, Table<Long, Hold> holds, Deadlines<Long> expiries, Tokens ids) {
    long balance(String account) {
      return balances.getOrDefault(account, 0L);
    }
  }

  Bank() {
    onDue(State::expiries, this::release);
  }

  private void release(Long id, Moment at) {
    Hold hold = state().holds().remove(id);
    add(hold.account(), hold.amount());
  }

  private static int positive(int amount) {
    if (amount <= 0) {
      throw new RefusedException("the amount must be positive");
    }
    return amount;
  }

  record Changed(String account, long balance) {}

  @Override
  protected Class<?> eventType() {
    return Changed.class;
  }

  private long add(String account, long amount) {
    long balance = state().balances().merge(account, amount, Math::addExact);
    publish("balance/" + account + "/", new Changed(account, balance));
    return balance;
  }
}
