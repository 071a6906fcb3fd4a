package io.github.multipaxos.replica.simulation.shop;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.simulation.shop.Requests.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The handlers of the shop's jobs, which are the same in every release. */
final class Jobs {

  private final Books books;
  private final Meter meter;

  Jobs(Books books, Meter meter) {
    this.books = books;
    this.meter = meter;
  }

  int assign(Requests.Assign order, Moment at) {
    meter.touch(2 * order.count());
    order
        .jobsAt(at.timeMillis())
        .forEach((key, job) -> plan(key, job, Math.max(at.timeMillis(), job.position())));
    return books.jobs().size();
  }

  /** Schedules the parked jobs again, and returns their number. */
  int resume(Moment at) {
    List<Long> parked = books.jobTimes().parked();
    meter.touch(parked.size());
    parked.forEach(it -> books.jobTimes().schedule(it, at.timeMillis()));
    return parked.size();
  }

  /** The row is removed first, so a handler that fails has a change to undo. */
  void fire(long key, Moment at) {
    Job job = books.jobs().remove(key);
    meter.onTimer(Meter.Timer.JOB, Map.entry(key, job), at);
    meter.work(job.nanos());
    boolean hasEnded = at.timeMillis() >= job.endMillis();
    if (job.kind() == Job.Kind.EXPORT) {
      export(key, job, at);
    } else if (job.kind() == Job.Kind.PERIODIC && job.position() < job.endMillis()) {
      long next = job.position() + job.periodMillis();
      plan(key, job.movedTo(next), next);
    } else if (job.kind() == Job.Kind.RETRYING && !hasEnded) {
      throw new RefusedException("the supplier is closed")
          .withRetryAfter(Duration.ofMillis(job.periodMillis()));
    } else if (job.kind() == Job.Kind.THROWING && !hasEnded) {
      throw new IllegalStateException("the price list is missing");
    }
  }

  private void plan(long key, Job job, long dueMillis) {
    books.jobs().put(key, job);
    books.jobTimes().schedule(key, dueMillis);
  }

  private void export(long key, Job job, Moment at) {
    var next = books.documents() == null ? null : books.documents().higherEntry(job.position());
    if (next != null) {
      int length = next.getValue().content().length;
      meter.compute(length);
      books.outbox().put(books.keys().next(at), Requests.Booking.ofDocument(next.getKey(), length));
      plan(key, job.movedTo(next.getKey()), at.timeMillis());
    }
  }
}
