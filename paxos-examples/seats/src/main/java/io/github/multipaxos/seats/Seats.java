package io.github.multipaxos.seats;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.seats.Change.Job;
import io.github.multipaxos.seats.Change.Seat;
import io.github.multipaxos.seats.Change.Status;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * The state machine: seats, the holds that expire, and the last run of the job.
 *
 * <p>A new service can name {@code Object} as its result type. This one keeps {@link Reply}, so
 * that its results are still compared with those of its earlier releases.
 */
@Component
final class Seats extends TableMachine<Seats.State, Seats.Request, Reply> {

  static final int COUNT = 40;
  static final int PAGE_ROWS = 10;

  private static final Index<Seat, Status> STATUS = Index.of("status", Status.class, Seat::status);

  record State(Table<Long, Seat> taken, Deadlines<Long> holds, Cell<Job> job) {}

  Seats() {
    declareIndex(State::taken, STATUS);
    onDue(State::holds, this::release);
  }

  @Override
  public String name() {
    return "seats";
  }

  sealed interface Request {}

  /** Keeps a free seat for a person for some seconds, or renews that person's hold. */
  record Hold(long seat, String person, int seconds) implements Request, Command<Seats, Reply> {
    @Override
    public Reply applyTo(Seats seats, Moment at) {
      checkSeatAndPerson(seat, person);
      require(seconds >= 1 && seconds <= 600, "a hold lasts 1 to 600 seconds");
      if (seats.state().taken().containsKey(seat) && !seats.isHeld(seat, person)) {
        return new Reply.Conflict("seat " + seat + " is taken");
      }
      long untilMillis = at.timeMillis() + seconds * 1000L;
      seats.state().holds().schedule(seat, untilMillis);
      return seats.take(new Seat(seat, Status.HELD, person, untilMillis));
    }
  }

  /** Makes a person's hold final. */
  record Book(long seat, String person) implements Request, Command<Seats, Reply> {
    @Override
    public Reply applyTo(Seats seats, Moment at) {
      checkSeatAndPerson(seat, person);
      if (!seats.isHeld(seat, person)) {
        return new Reply.Conflict("you do not hold seat " + seat);
      }
      seats.state().holds().cancel(seat);
      return seats.take(new Seat(seat, Status.BOOKED, person, 0));
    }
  }

  /** Records a run of the job. The token keeps out a deposed leader that has not noticed yet. */
  record Report(long token, int instance) implements Request, Command<Seats, Reply> {
    @Override
    public Reply applyTo(Seats seats, Moment at) {
      Job job = job(seats.state());
      if (token < job.token()) {
        return new Reply.Conflict("the job has moved to instance " + job.instance());
      }
      Job next = new Job(token, instance, job.runs() + 1);
      seats.state().job().set(next);
      seats.publish("job", next);
      return new Reply.Done();
    }
  }

  /** Asks for all seats and the last run of the job. */
  record Show() implements Request, Query<State, Reply.Hall> {
    @Override
    public Reply.Hall readFrom(State state, Moment at) {
      List<Change> changes = new ArrayList<>(List.of(job(state)));
      for (long number = 1; number <= COUNT; number++) {
        changes.add(state.taken().getOrDefault(number, free(number)));
      }
      return new Reply.Hall(changes);
    }
  }

  /** Asks for a page of the booked seats above a number. An empty page is the end. */
  record Bookings(long after) implements Request, Query<State, Reply.Hall> {
    @Override
    public Reply.Hall readFrom(State state, Moment at) {
      var booked = state.taken().by(STATUS, Status.BOOKED);
      var rest = booked.tailMap(new Indexed<>(Status.BOOKED, after), false);
      return new Reply.Hall(List.copyOf(rest.values().stream().limit(PAGE_ROWS).toList()));
    }
  }

  private static void checkSeatAndPerson(long seat, String person) {
    require(seat >= 1 && seat <= COUNT, "the seats are 1 to " + COUNT);
    require(!person.isBlank() && person.length() <= 40, "a name has 1 to 40 characters");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new RefusedException(message);
    }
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

  private static Job job(State state) {
    return state.job().get().orElse(new Job(0, 0, 0));
  }

  private void release(long number, Moment at) {
    state().taken().remove(number);
    publish("seats", free(number));
  }

  private static Seat free(long number) {
    return new Seat(number, Status.FREE, "", 0);
  }

  @Override
  protected Class<?> eventType() {
    return Change.class;
  }
}
