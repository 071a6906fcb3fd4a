import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.*;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.*;
import java.time.Duration;
import java.util.*;

/**
 * The tutorial's bank with the outbox of the manual, and with documents, which make its tables
 * large. It wrote 8ac17231/directories/keys.zip.
 */
class Bank extends TableMachine<Bank.State, Bank.Request, Object> {
  record Booking(String account, long amount) {}

  record State(Table<String, Long> balances, Table<Long, Booking> outbox, Tokens keys, Table<Integer, byte[]> documents) {
    long balance(String account) { return balances.getOrDefault(account, 0L); }
  }

  static final Index<Long, Boolean> EMPTY = Index.of("empty", Boolean.class, balance -> balance == 0);

  Bank() {
    declareIndex(State::balances, EMPTY);
    declareOutbox(State::outbox, State::keys);
  }

  public String name() { return "bank"; } // keeps other clusters and their clients out

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request, Command<Bank, Long> {
    public Long applyTo(Bank bank, Moment at) { return bank.add(account, positive(amount), at); }
  }

  record Transfer(String from, String to, int amount) implements Request, Command<Bank, Long> {
    public Long applyTo(Bank bank, Moment at) {
      if (bank.state().balance(from) < amount) throw new RefusedException("insufficient funds");
      bank.add(to, positive(amount), at);
      return bank.add(from, -amount, at);
    }
  }

  record Close(String account) implements Request, Command<Bank, Boolean> {
    public Boolean applyTo(Bank bank, Moment at) {
      long rest = bank.state().balance(account);
      if (rest != 0) bank.add(account, -rest, at);
      return bank.state().balances().remove(account) != null;
    }
  }

  record Archive(int number, byte[] document) implements Request, Command<Bank, Void> {
    public Void applyTo(Bank bank, Moment at) {
      bank.state().documents().put(number, document);
      return null;
    }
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

  /** Returns a line for each row and each entry of the index, in their order. */
  static List<String> lines(State state) {
    List<String> lines = new ArrayList<>();
    state.balances().forEach((account, balance) -> lines.add("balance " + account + " " + balance));
    state.balances().by(EMPTY).forEach((it, balance) -> lines.add("empty " + it.value() + " " + it.key() + " " + balance));
    state.outbox().forEach((key, it) -> lines.add("booking " + key + " " + it.account() + " " + it.amount()));
    state.documents().forEach((number, it) -> lines.add("document " + number + " " + it.length + " " + Arrays.hashCode(it)));
    lines.add("last key " + state.keys().last());
    return lines;
  }

  private long add(String account, long amount, Moment at) {
    if (state().outbox().size() >= 10_000) {
      throw new RefusedException("the outbox is full; try again later")
          .withRetryAfter(Duration.ofSeconds(5));
    }
    state().outbox().put(state().keys().next(at), new Booking(account, amount));
    return state().balances().merge(account, amount, Math::addExact);
  }

  private static int positive(int amount) {
    if (amount <= 0) throw new RefusedException("the amount must be positive");
    return amount;
  }
}
