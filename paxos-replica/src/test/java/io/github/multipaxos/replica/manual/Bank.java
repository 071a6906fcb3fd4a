package io.github.multipaxos.replica.manual;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;

/** The tutorial's bank with the additions of docs/use/timers-and-watches.md. */
class Bank extends TableMachine<Bank.State, Bank.Request, Long> {

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request {}

  record Transfer(String from, String to, int amount) implements Request {}

  record Balance(String account) implements Request {}

  /** A deposit whose event is lost, so that every watch gets a gap. */
  record UnseenDeposit(String account, int amount) implements Request {}

  record Hold(String account, int amount) implements Request {}

  record State(
      Table<String, Long> balances,
      Table<Long, Hold> holds,
      Deadlines<Long> expiries,
      Tokens ids) {}

  Bank() {
    onDue(State::expiries, this::release);
  }

  @Override
  public Long apply(Request command, Moment at) {
    if (command instanceof Hold it && it.amount() > 0) {
      return hold(it, at);
    }
    if (command instanceof Deposit it && it.amount() > 0) {
      return add(it.account(), it.amount());
    }
    if (command instanceof UnseenDeposit it) {
      feed().publishGap();
      return state().balances().merge(it.account(), (long) it.amount(), Math::addExact);
    }
    if (command instanceof Transfer it && it.amount() > 0) {
      if (balance(it.from()) < it.amount()) {
        throw new RefusedException("insufficient funds");
      }
      add(it.to(), it.amount());
      return add(it.from(), -it.amount());
    }
    throw new RefusedException("invalid command: " + command);
  }

  private long hold(Hold hold, Moment at) {
    if (balance(hold.account()) < hold.amount()) {
      throw new RefusedException("insufficient funds");
    }
    add(hold.account(), -hold.amount());
    long id = state().ids().next(at);
    state().holds().put(id, hold);
    state().expiries().schedule(id, at.timeMillis() + 600_000); // in ten minutes
    return id;
  }

  private void release(Long id, Moment at) {
    Hold hold = state().holds().remove(id);
    add(hold.account(), hold.amount());
  }

  @Override
  public Long query(Request query, Moment at) {
    if (query instanceof Balance it) {
      return balance(it.account());
    }
    throw new RefusedException("invalid query: " + query);
  }

  private long balance(String account) {
    return state().balances().getOrDefault(account, 0L);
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
