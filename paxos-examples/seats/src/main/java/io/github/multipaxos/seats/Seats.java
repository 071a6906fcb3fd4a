package io.github.multipaxos.seats;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.seats.Change.Job;
import io.github.multipaxos.seats.Change.Seat;
import io.github.multipaxos.seats.Change.Status;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** The state machine: seats, the holds that expire, and the last run of the job. */
@Component
final class Seats implements ServiceMachine<Command, Reply, Change> {

  static final int COUNT = 40;

  private static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);

  private final Feed<Change> feed = Feed.retaining(1 << 20, change -> 128);
  private final Timers<Long> holds = new Timers<>();
  private TreeMap<Long, Seat> taken = new TreeMap<>();
  private Job job = new Job(0, 0, 0);

  record State(TreeMap<Long, Seat> taken, Job job) {}

  @Override
  public Reply apply(Command command, Moment at) {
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
    if (taken.containsKey(hold.seat()) && !isHeld(hold.seat(), hold.person())) {
      return new Reply.Conflict("seat " + hold.seat() + " is taken");
    }
    long untilMillis = at.timeMillis() + hold.seconds() * 1000L;
    holds.schedule(hold.seat(), untilMillis);
    return take(new Seat(hold.seat(), Status.HELD, hold.person(), untilMillis));
  }

  private Reply book(Command.Book book) {
    if (!isHeld(book.seat(), book.person())) {
      return new Reply.Conflict("you do not hold seat " + book.seat());
    }
    holds.cancel(book.seat());
    return take(new Seat(book.seat(), Status.BOOKED, book.person(), 0));
  }

  private boolean isHeld(long number, String person) {
    Seat seat = taken.get(number);
    return seat != null && seat.status() == Status.HELD && seat.person().equals(person);
  }

  private Reply take(Seat seat) {
    taken.put(seat.seat(), seat);
    feed.publish("seats", seat);
    return new Reply.Done();
  }

  /** The check of the token keeps out a deposed leader that has not noticed yet. */
  private Reply report(Command.Report report) {
    if (report.token() < job.token()) {
      return new Reply.Conflict("the job has moved to instance " + job.instance());
    }
    job = new Job(report.token(), report.instance(), job.runs() + 1);
    feed.publish("job", job);
    return new Reply.Done();
  }

  @Override
  public void onTime(Moment at) {
    for (var due = holds.pollDue(at); due.isPresent(); due = holds.pollDue(at)) {
      taken.remove(due.get());
      feed.publish("seats", free(due.get()));
    }
  }

  private static Seat free(long number) {
    return new Seat(number, Status.FREE, "", 0);
  }

  @Override
  public long nextDeadlineMillis() {
    return holds.nextDeadlineMillis();
  }

  @Override
  public Reply query(Command query, Moment at) {
    List<Change> changes = new ArrayList<>(List.of(job));
    for (long number = 1; number <= COUNT; number++) {
      changes.add(taken.getOrDefault(number, free(number)));
    }
    return new Reply.Hall(changes);
  }

  @Override
  public Feed<Change> feed() {
    return feed;
  }

  @Override
  public Snapshot snapshot() {
    Snapshot timers = holds.snapshot(Codec.longs());
    Snapshot state = SNAPSHOTS.capture(new State(taken, job));
    return out -> {
      timers.writeTo(out);
      state.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    holds.restore(in, Codec.longs());
    State state = SNAPSHOTS.restore(in);
    taken = state.taken();
    job = state.job();
  }
}
