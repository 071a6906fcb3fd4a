package io.github.multipaxos.system.stored;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.session.SessionId;
import java.util.List;
import java.util.Map;

/** A {@code RecordMachine} that notes each timer that fires, and each session that ends. */
final class Reminders extends RecordMachine<Reminders.State, Reminders.Request, Boolean> {

  record State(Timers<String> due, Map<SessionId, String> guests, List<String> journal) {}

  sealed interface Request {}

  record Remind(String name, long millis) implements Request {}

  record Visit(String name) implements Request {}

  Reminders() {
    super(new State(new Timers<>(), Map.of(), List.of()));
  }

  @Override
  public String name() {
    return "reminders";
  }

  @Override
  public Boolean apply(Request command, Moment at) {
    Remind remind = (Remind) command;
    state().due().schedule(remind.name(), at.timeMillis() + remind.millis());
    return true;
  }

  @Override
  public Boolean apply(Request command, SessionId session, Moment at) {
    return command instanceof Visit visit
        ? state().guests().put(session, visit.name()) == null
        : apply(command, at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    String name = state().guests().remove(session);
    if (name != null) {
      state().journal().add((hasExpired ? "expired " : "left ") + name);
    }
  }

  @Override
  public long nextDeadlineMillis() {
    return state().due().nextDeadlineMillis();
  }

  @Override
  public void onTime(Moment at) {
    for (var due = state().due().pollDue(at); due.isPresent(); due = state().due().pollDue(at)) {
      state().journal().add("fired " + due.get());
    }
  }
}
