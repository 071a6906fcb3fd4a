import io.github.multipaxos.*;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.*;
import java.util.*;

/** The bank with the timers and the outbox of the manual. It wrote 414d053a/directories/fleet.zip. */
class Bank extends TableMachine<Bank.State, Bank.Request, Long> {
  record Booking(String account, long amount) {}
  record EntryKey(String account, long number) {}
  record State(
      Table<String, Long> balances, Table<EntryKey, Long> history, Cell<Booking> latest,
      Table<Long, Hold> holds, Deadlines<Long> expiries, Tokens ids,
      Table<Long, Booking> outbox, Tokens keys) {}

  sealed interface Request {}
  record Deposit(String account, long amount) implements Request {}
  record Hold(String account, int amount, long millis) implements Request {}
  record Sent(long lastKey) implements Request {}

  Bank() {
    onDue(State::expiries, this::release);
    declareOutbox(State::outbox, State::keys);
  }

  public String name() { return "bank"; }

  public Long apply(Request command, SessionId session, Moment at) {
    if (command instanceof Sent) throw RefusedException.denied("only a member may send Sent");
    return apply(command, at);
  }

  public Long apply(Request command, Moment at) {
    if (command instanceof Deposit it) return add(it.account(), it.amount(), at);
    if (command instanceof Hold it) return hold(it, at);
    state().outbox().headMap(((Sent) command).lastKey(), true).clear();
    return 0L;
  }

  private long hold(Hold hold, Moment at) {
    if (add(hold.account(), -hold.amount(), at) < 0) throw new RefusedException("insufficient funds");
    long id = state().ids().next(at);
    state().holds().put(id, hold);
    state().expiries().schedule(id, at.timeMillis() + hold.millis());
    return id;
  }

  private void release(Long id, Moment at) {
    Hold hold = state().holds().remove(id);
    add(hold.account(), hold.amount(), at);
    if (hold.amount() == 13) throw new RefusedException("this timer is to be parked");
  }

  private long add(String account, long amount, Moment at) {
    state().outbox().put(state().keys().next(at), new Booking(account, amount));
    state().history().put(new EntryKey(account, state().ids().next(at)), amount);
    state().latest().set(new Booking(account, amount));
    return state().balances().merge(account, amount, Math::addExact);
  }

  /** Describes the whole state. */
  static List<String> lines(State state) {
    List<String> lines = new ArrayList<>();
    state.balances().forEach((key, value) -> lines.add("balance " + key + " " + value));
    state.history().forEach((key, value) -> lines.add("history " + key + " " + value));
    state.holds().forEach((key, value) -> lines.add("hold " + key + " " + value));
    state.expiries().deadlinesMillis().forEach((key, value) -> lines.add("expiry " + key + " " + value));
    state.outbox().forEach((key, value) -> lines.add("outbox " + key + " " + value));
    lines.add("parked " + state.expiries().parked());
    lines.add("latest " + state.latest().get().orElse(null));
    lines.add("tokens " + state.ids().last() + " " + state.keys().last());
    return lines;
  }
}
