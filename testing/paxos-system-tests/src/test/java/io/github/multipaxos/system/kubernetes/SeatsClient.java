package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds more and more seats, follows the counter of the job, and competes for the printer. */
final class SeatsClient implements Load.Client {

  private static final Pattern RUNS = Pattern.compile("\"runs\":(\\d+)");
  private static final long PRINT_NANOS = TimeUnit.SECONDS.toNanos(1); // for the one ticket

  private final AtomicInteger holds = new AtomicInteger();
  private final Set<Integer> held = ConcurrentHashMap.newKeySet();
  private final AtomicLong runs = new AtomicLong();
  private final List<Print> prints = new ArrayList<>();
  private int printsAtLastCheck;
  private volatile boolean hasTicket;

  private record Print(long start, long end) {}

  @Override
  public boolean write(Pod pod) {
    if (!hasTicket) {
      post(pod, "/seats/1/hold?person=reader&seconds=600");
      post(pod, "/seats/1/book?person=reader");
      if (call(pod, "GET", "/seats").body().contains("BOOKED")) {
        hasTicket = true;
      }
      return false;
    }
    int count = holds.get();
    int seat = 2 + count % Math.min(39, 1 + count / 20);
    if (held.contains(seat)) {
      assertThat(post(pod, "/seats/" + seat + "/hold?person=intruder").isOk())
          .as("%s has given away seat %d", pod.name(), seat)
          .isFalse();
    }
    if (!post(pod, "/seats/" + seat + "/hold?person=owner&seconds=600").isOk()) {
      return false;
    }
    held.add(seat);
    holds.incrementAndGet();
    hasSeats(pod);
    print(pod);
    return true;
  }

  @Override
  public boolean verify(Pod pod) {
    return hasSeats(pod) && hasPrintedAgain();
  }

  private boolean hasSeats(Pod pod) {
    long leastRuns = runs.get();
    int leastHeld = held.size();
    Http.Answer hall = call(pod, "GET", "/seats");
    if (hall.isOk()) {
      Matcher job = RUNS.matcher(hall.body());
      assertThat(job.find()).as(hall.body()).isTrue();
      long seen = Long.parseLong(job.group(1));
      assertThat(seen)
          .as("the runs of the job on %s", pod.name())
          .isGreaterThanOrEqualTo(leastRuns);
      runs.accumulateAndGet(seen, Math::max);
      assertThat(Pattern.compile("\"owner\"").matcher(hall.body()).results().count())
          .as("the held seats on %s", pod.name())
          .isGreaterThanOrEqualTo(leastHeld);
    }
    return hall.isOk();
  }

  private void print(Pod pod) {
    long start = System.nanoTime();
    if (post(pod, "/print").isOk()) {
      add(new Print(start, System.nanoTime()));
    }
  }

  /** Two runs that had the lock one after the other cannot fit into less than twice the time. */
  private synchronized void add(Print print) {
    for (Print other : prints) {
      assertThat(Math.max(print.end() - other.start(), other.end() - print.start()))
          .as("the nanoseconds in which two have held the lock")
          .isGreaterThanOrEqualTo(2 * PRINT_NANOS);
    }
    prints.add(print);
  }

  /** Returns whether the lock service has worked since this was last true. */
  private synchronized boolean hasPrintedAgain() {
    int before = printsAtLastCheck;
    printsAtLastCheck = prints.size();
    return prints.size() > before;
  }

  private static Http.Answer post(Pod pod, String path) {
    return call(pod, "POST", path);
  }

  private static Http.Answer call(Pod pod, String method, String path) {
    return Http.call(method, pod.url("http", "clients", path), "", 30);
  }
}
