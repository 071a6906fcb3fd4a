package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;

/** A machine whose calls a test writes. Commands and keys of timers are the names of its steps. */
final class Scripted extends TableMachine<Scripted.State, String, String> {

  record State(Table<String, String> rows, Deadlines<String> timers, Tokens ids) {}

  interface Script {
    /** Runs a command, a timer, or the step "end" for the end of a session. */
    void run(Scripted machine, String step, Moment at);
  }

  private final Script script;

  Scripted(Script script) {
    this.script = script;
    onDue(State::timers, (key, at) -> script.run(this, key, at));
  }

  @Override
  public String apply(String command, Moment at) {
    script.run(this, command, at);
    return command;
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    script.run(this, "end", at);
  }

  @Override
  public Service<String, String, Object> service() {
    return super.service().withUrgent(it -> it.startsWith("urgent"));
  }

  /** Counts in a row how often a step has taken effect, and publishes the step. */
  void count(String step) {
    state().rows().merge(step, "1", (old, one) -> String.valueOf(Integer.parseInt(old) + 1));
    publish(step, step);
  }
}
