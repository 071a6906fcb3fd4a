package io.github.multipaxos.seats;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.seats.Change.Job;
import io.github.multipaxos.seats.Change.Seat;
import io.github.multipaxos.seats.Change.Status;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/** The state machine: seats, the holds that expire, and the last run of the job. */
@Component
final class Seats extends TableMachine<Seats.State, Command, Reply> {

  static final int COUNT = 40;

  record State(Table<Long, Seat> taken, Deadlines<Long> holds, Cell<Job> job) {}

  Seats() {
    onDue(State::holds, this::release);
  }

  @Override
  public String name() {
    return "seats";
  }

  @Override
  public Reply apply(Command command, Moment at) {
    command.check();
    if (command instanceof Command.Hold hold) {
      return hold(hold, at);
    } else if (command instanceof Command.Book book) {
      return book(book);
    } else if (command instanceof Command.Report report) {
      return report(report);
    }
    return new Reply.Conflict("this is a query");
  }

  private Reply hold(Command.Hold hold, Moment at) {
    if (state().taken().containsKey(hold.seat()) && !isHeld(hold.seat(), hold.person())) {
      return new Reply.Conflict("seat " + hold.seat() + " is taken");
    }
    long untilMillis = at.timeMillis() + hold.seconds() * 1000L;
    state().holds().schedule(hold.seat(), untilMillis);
    return take(new Seat(hold.seat(), Status.HELD, hold.person(), untilMillis));
  }

  private Reply book(Command.Book book) {
    if (!isHeld(book.seat(), book.person())) {
      return new Reply.Conflict("you do not hold seat " + book.seat());
    }
    state().holds().cancel(book.seat());
    return take(new Seat(book.seat(), Status.BOOKED, book.person(), 0));
  }

  private boolean isHeld(long number, String person) {
    Seat seat = state().taken().get(number);
    return seat != null && seat.status() == Status.HELD && seat.person().equals(person);
  }

  private Reply take(Seat seat) {
    state().taken().put(seat.seat(), seat);
    publish("seats", seat);
    return new Reply.Done();
  }

  /** The check of the token keeps out a deposed leader that has not noticed yet. */
  private Reply report(Command.Report report) {
    Job job = job();
    if (report.token() < job.token()) {
      return new Reply.Conflict("the job has moved to instance " + job.instance());
    }
    Job next = new Job(report.token(), report.instance(), job.runs() + 1);
    state().job().set(next);
    publish("job", next);
    return new Reply.Done();
  }

  private Job job() {
    return state().job().get().orElse(new Job(0, 0, 0));
  }

  private void release(long number, Moment at) {
    state().taken().remove(number);
    publish("seats", free(number));
  }

  private static Seat free(long number) {
    return new Seat(number, Status.FREE, "", 0);
  }

  @Override
  public Reply query(Command query, Moment at) {
    List<Change> changes = new ArrayList<>(List.of(job()));
    for (long number = 1; number <= COUNT; number++) {
      changes.add(state().taken().getOrDefault(number, free(number)));
    }
    return new Reply.Hall(changes);
  }

  @Override
  protected Class<?> eventType() {
    return Change.class;
  }
}
