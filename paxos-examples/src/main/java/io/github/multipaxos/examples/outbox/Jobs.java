package io.github.multipaxos.examples.outbox;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.util.Optional;

/** A job queue. Each command but {@link Sent} returns its job, if it has found one. */
final class Jobs extends TableMachine<Jobs.State, Jobs.Command, Optional<Jobs.Job>> {

  static final int MAX_OUTBOX_ROWS = 10_000;
  static final int MAX_TITLE_CHARS = 200;

  record Job(long id, String title) {}

  record State(
      Table<Long, Job> waiting,
      Table<Long, Job> running,
      Deadlines<Long> leases,
      Table<Long, Job> outbox,
      Tokens tokens) {}

  sealed interface Command {}

  record Submit(String title) implements Command {}

  record Take(long leaseMillis) implements Command {}

  record Finish(long id) implements Command {}

  /** Only for the logs and members of earlier releases. A new application needs no such command. */
  record Sent(long lastKey) implements Command {}

  Jobs() {
    onDue(State::leases, (id, at) -> state().waiting().put(id, endLease(id)));
    declareOutbox(State::outbox, State::tokens);
  }

  @Override
  public Optional<Job> apply(Command command, SessionId session, Moment at) {
    if (command instanceof Sent) {
      throw RefusedException.denied("only a member may send Sent");
    }
    return apply(command, at);
  }

  @Override
  public Optional<Job> apply(Command command, Moment at) {
    if (command instanceof Submit it) {
      return Optional.of(submit(it.title(), at));
    } else if (command instanceof Take it) {
      return take(it.leaseMillis(), at);
    } else if (command instanceof Finish it) {
      return Optional.of(finish(it.id(), at));
    }
    state().outbox().headMap(((Sent) command).lastKey(), true).clear();
    return Optional.empty();
  }

  private Job submit(String title, Moment at) {
    if (title.indexOf(0) >= 0) { // PostgreSQL would refuse the row, which would block the outbox
      throw RefusedException.invalid("a title must not contain the character NUL");
    }
    // A cut within a surrogate pair makes put() throw, which fails only this command.
    String cut = title.substring(0, Math.min(title.length(), MAX_TITLE_CHARS));
    Job job = new Job(state().tokens().next(at), cut);
    state().waiting().put(job.id(), job);
    return job;
  }

  private Optional<Job> take(long leaseMillis, Moment at) {
    var first = state().waiting().pollFirstEntry();
    if (first == null) {
      return Optional.empty();
    }
    state().running().put(first.getKey(), first.getValue());
    // An overflow undoes the two changes above, so the job goes on waiting.
    state().leases().schedule(first.getKey(), Math.addExact(at.timeMillis(), leaseMillis));
    return Optional.of(first.getValue());
  }

  private Job finish(long id, Moment at) {
    if (state().outbox().size() >= MAX_OUTBOX_ROWS) {
      throw new RefusedException("the outbox is full; try again later");
    }
    Job job = endLease(id);
    state().outbox().put(state().tokens().next(at), job);
    return job;
  }

  private Job endLease(long id) {
    Job job = state().running().remove(id);
    if (job == null) {
      throw new RefusedException("job " + id + " is not running");
    }
    state().leases().cancel(id);
    return job;
  }
}
