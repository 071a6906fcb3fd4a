package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Booking;
import io.github.multipaxos.replica.simulation.shop.Requests.Job;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Stream;

/** The part of the {@link Model} that knows the jobs, and when each of them must fire. */
final class JobModel {

  private final Map<Long, Job> jobs = new HashMap<>();

  /** A parked job has no deadline. */
  private final Map<Long, Long> deadlines = new HashMap<>();

  private final NavigableMap<Long, Integer> documents;
  private final List<Booking> bookings;

  /** Takes the model's lengths of the documents, and the bookings to which an export adds. */
  JobModel(NavigableMap<Long, Integer> documents, List<Booking> bookings) {
    this.documents = documents;
    this.bookings = bookings;
  }

  boolean isEmpty() {
    return jobs.isEmpty();
  }

  Stream<Long> deadlines() {
    return deadlines.values().stream();
  }

  int assign(Requests.Assign order, long nowMillis) {
    jobs.putAll(order.jobsAt(nowMillis));
    order
        .jobsAt(nowMillis)
        .forEach((key, job) -> deadlines.put(key, Math.max(nowMillis, job.position())));
    return jobs.size();
  }

  int resume(long nowMillis) {
    int parked = jobs.size() - deadlines.size();
    jobs.keySet().forEach(it -> deadlines.putIfAbsent(it, nowMillis));
    return parked;
  }

  /** Returns false if a job is not due, or if its handler has seen another row. */
  boolean fire(Map.Entry<?, ?> seen, long nowMillis) {
    long key = (Long) seen.getKey();
    Job job = jobs.get(key);
    Long deadline = deadlines.remove(key);
    if (deadline == null || deadline > nowMillis || !job.equals(seen.getValue())) {
      return false;
    }
    var document = documents.higherEntry(job.position());
    boolean goesOn =
        switch (job.kind()) {
          case PERIODIC -> job.position() < job.endMillis();
          case RETRYING, THROWING -> nowMillis < job.endMillis();
          case EXPORT -> document != null;
        };
    if (!goesOn) {
      jobs.remove(key);
    } else if (job.kind() == Job.Kind.PERIODIC) {
      jobs.put(key, job.movedTo(job.position() + job.periodMillis()));
      deadlines.put(key, job.position() + job.periodMillis());
    } else if (job.kind() == Job.Kind.RETRYING) {
      deadlines.put(key, nowMillis + job.periodMillis());
    } else if (job.kind() == Job.Kind.EXPORT) {
      bookings.add(Booking.ofDocument(document.getKey(), document.getValue()));
      jobs.put(key, job.movedTo(document.getKey()));
      deadlines.put(key, nowMillis);
    }
    return true;
  }
}
