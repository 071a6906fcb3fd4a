package io.github.multipaxos.system.stored;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.List;

/**
 * Tables that show by which rules their log was applied. Each command adds a line to the trace. The
 * line says how many timers have fired before it, and has a checksum of their keys and slots.
 */
class Ledger extends TableMachine<Ledger.State, Ledger.Request, Object> {

  record State(
      Table<Integer, String> trace,
      Table<String, Long> counts,
      Deadlines<Integer> backlog,
      Deadlines<String> job,
      Table<String, Long> stock,
      Table<SessionId, String> seats,
      Table<Long, String> outbox,
      Tokens ids) {

    List<String> lines() {
      return List.copyOf(trace.values());
    }

    long count(String name) {
      return counts.getOrDefault(name, 0L);
    }

    boolean hasTimers() {
      return backlog.size() + job.size() > 0;
    }
  }

  sealed interface Request {}

  /** Schedules timers that are due at once. */
  record Pile(int timers) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      long first = ledger.state().count("piled");
      for (int i = 0; i < timers; i++) {
        ledger.state().backlog().schedule((int) first + i, at.timeMillis());
      }
      ledger.add("piled", timers);
      return ledger.note("pile", at);
    }
  }

  /** Begins a job whose timer renews itself without advancing. */
  record Begin(int steps) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      ledger.add("begun", steps);
      ledger.state().job().schedule("job", at.timeMillis());
      return ledger.note("begin", at);
    }
  }

  record Look(String name) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      return ledger.note(name, at);
    }
  }

  /** Stocks one dozen, which the migration turns into twelve pieces. */
  record Stock(String item) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      long count = ledger.state().stock().hasMigrated(2, item) ? 12 : 1;
      ledger.state().stock().put(item, count);
      return ledger.note("stock " + count + " " + item, at);
    }
  }

  /** Below level 13, an idempotency key keeps the refusal of this command. */
  record Take(String item) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      if (ledger.state().stock().remove(item) == null) {
        throw new RefusedException("sold out")
            .withCode("SOLD_OUT")
            .withRetryAfter(Duration.ofSeconds(1));
      }
      ledger.state().outbox().put(ledger.state().ids().next(at), "taken");
      return ledger.note("take", at);
    }
  }

  /** Takes a seat until the session ends. */
  record Sit(String name) implements Request, Command<Ledger, String> {
    @Override
    public String applyTo(Ledger ledger, Moment at) {
      return ledger.note("sit " + name, at);
    }
  }

  /** Uses a slot, and returns a token. */
  record Draw() implements Request, Command<Ledger, Long> {
    @Override
    public Long applyTo(Ledger ledger, Moment at) {
      return ledger.draw(at);
    }
  }

  Ledger() {
    declareOutbox(State::outbox, State::ids);
    onDue(State::backlog, (key, at) -> fire("fired", key, at));
    onDue(State::job, this::step);
    declareMigrations();
  }

  void declareMigrations() {
    declareMigration(2, State::stock, (item, dozens, at) -> state().stock().put(item, 12 * dozens));
  }

  @Override
  public String name() {
    return "ledger";
  }

  @Override
  public Object apply(Request command, SessionId session, Moment at) {
    if (command instanceof Sit sit) {
      state().seats().put(session, sit.name());
    }
    return apply(command, at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    String name = state().seats().remove(session);
    if (name != null) {
      note((hasExpired ? "expired " : "left ") + name, at);
    }
  }

  long draw(Moment at) {
    return state().ids().next(at);
  }

  private void step(String key, Moment at) {
    fire("steps", -1, at);
    if (state().count("steps") < state().count("begun")) {
      state().job().schedule(key, 0);
    }
  }

  void fire(String count, int key, Moment at) {
    add(count, 1);
    state().counts().put("order", (31 * state().count("order") + key + at.slot()) % 1_000_003);
  }

  private void add(String count, long more) {
    state().counts().merge(count, more, Long::sum);
  }

  String note(String what, Moment at) {
    State state = state();
    String line =
        "%s in slot %s: fired %s, steps %s, order %s"
            .formatted(
                what, at.slot(), state.count("fired"), state.count("steps"), state.count("order"));
    state.trace().put(state.trace().size(), line);
    return line;
  }
}
