package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;

/** A machine that changes every kind of component before it fails, if it is told to fail. */
class Ledger extends TableMachine<Ledger.State, Ledger.Command, Long> {

  record State(
      Table<String, Long> balances,
      Cell<String> last,
      Tokens ids,
      Deadlines<Long> bells,
      Deadlines<Long> alarms,
      Table<Long, String> rung) {}

  sealed interface Command {}

  /** Overflows for large amounts, and is refused if the balance would be negative. */
  record Add(String account, long amount) implements Command {}

  /** Sets bells with consecutive keys. The bell 13 throws, and the bell -1 sets itself again. */
  record Ring(long first, int count, long afterMillis) implements Command {}

  record Alarm(long key) implements Command {}

  Ledger() {
    onDue(State::bells, this::onBell);
    onDue(State::alarms, (key, at) -> state().rung().put(state().ids().next(at), "alarm " + key));
  }

  @Override
  public Long apply(Command command, Moment at) {
    if (command instanceof Ring ring) {
      for (int i = 0; i < ring.count(); i++) {
        state().bells().schedule(ring.first() + i, at.timeMillis() + ring.afterMillis());
      }
      return at.timeMillis() + ring.afterMillis();
    } else if (command instanceof Alarm alarm) {
      state().alarms().schedule(alarm.key(), state().bells().nextDeadlineMillis());
      return 0L;
    }
    Add add = (Add) command;
    state().last().set(add.account());
    state().ids().next(at);
    publish(add.account(), "added " + add.amount());
    long balance = state().balances().merge(add.account(), add.amount(), (a, b) -> sum(a, b, at));
    if (balance < 0) {
      throw new RefusedException("insufficient funds");
    }
    return balance;
  }

  long sum(long one, long other, Moment at) {
    return Math.addExact(one, other);
  }

  private void onBell(long key, Moment at) {
    if (key == -1) {
      state().bells().schedule(key, at.timeMillis());
    } else if (key < 100) {
      state().rung().put(state().ids().next(at), "bell " + key);
    }
    if (key == 13) {
      throw new IllegalStateException("a secret of a user");
    }
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    state().balances().clear();
    throw new IllegalStateException("cannot end");
  }
}
