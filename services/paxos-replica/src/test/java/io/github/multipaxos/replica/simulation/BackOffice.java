package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Job;
import io.github.multipaxos.replica.simulation.shop.Requests.Order;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The load that the staff add now and then: jobs on timers, long reports, and editing. */
final class BackOffice {

  private static final long LAST_BEGINNING = 150 * Cluster.SECOND;
  private static final int MOST_JOBS = 3000;
  private static final int JOBS_PER_COMMAND = 250;
  private static final int DRAFTS = 12;
  private static final int DRAFT_BYTES = 64 << 10;
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Callers callers;
  private final Customers customers;
  private final RandomSource random;
  private long jobsUntilNanos;
  private long deskUntilNanos;

  BackOffice(Cluster cluster, Callers callers, Customers customers, RandomSource random) {
    this.cluster = cluster;
    this.callers = callers;
    this.customers = customers;
    this.random = random;
  }

  /** Two runs in three can have jobs, and one in four can have work at a desk. */
  void start() {
    double jobs = random.pick(List.of(0.0, 0.02, 0.02));
    double desks = random.pick(List.of(0.0, 0.0, 0.0, 0.015));
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          if (cluster.nanos() < LAST_BEGINNING) {
            if (cluster.nanos() > jobsUntilNanos && random.chance(jobs)) {
              beginJobs();
            }
            if (cluster.nanos() > deskUntilNanos && random.chance(desks)) {
              customers.onAnyMember(this::workAtDesk);
            }
          }
        });
  }

  /** Together, the jobs need a part of the time that the commands leave. */
  private void beginJobs() {
    Plan plan = cluster.plan;
    boolean mayExport = plan.receiverRows() > JOBS_PER_COMMAND;
    Job.Kind kind =
        mayExport && plan.hasLargeRows() && random.chance(0.5)
            ? Job.Kind.EXPORT
            : random.pick(List.of(Job.Kind.values()).subList(0, mayExport ? 4 : 3));
    long periodMillis = random.between(1000, 2000);
    // V7 needs ten seconds under a healthy leader. Periodic jobs are few, so they can last longer.
    long lastsMillis = random.between(12_000, 25_000) * (kind == Job.Kind.PERIODIC ? 2 : 1);
    boolean isCostly = kind == Job.Kind.PERIODIC || random.chance(0.15);
    long nanos = isCostly ? random.between(1_000_000, 10_000_000) : 0;
    double share = (1 - plan.busyShare()) * random.pick(List.of(0.02, 0.4, 0.8));
    long fitting = (long) (share * periodMillis * 1_000_000 / (nanos + 2 * plan.rowNanos()));
    long count =
        switch (kind) {
          case PERIODIC, RETRYING -> Math.min(MOST_JOBS, 1 + fitting);
          case THROWING -> random.between(1, 60);
          case EXPORT -> 1;
        };
    long ownNanos = kind == Job.Kind.EXPORT ? 0 : nanos;
    cluster.story.tell("jobs " + kind, count + " of " + ownNanos / 1000 + " µs");
    jobsUntilNanos = cluster.nanos() + 2 * lastsMillis * 1_000_000;
    for (long done = 0; done < count; done += JOBS_PER_COMMAND) {
      int part = (int) Math.min(JOBS_PER_COMMAND, count - done);
      send(
          done,
          new Requests.Assign(callers.nextId(), kind, part, periodMillis, lastsMillis, ownNanos));
    }
  }

  /** Somebody may rewrite drafts again and again, while others read reports and a dashboard. */
  private void workAtDesk(Node node) {
    long millis = random.between(5000, 28_000);
    deskUntilNanos = cluster.nanos() + (millis + 5000) * 1_000_000;
    int reports = random.pick(List.of(1, 2, 2));
    boolean edits = random.chance(0.7);
    cluster.story.tell("reports", reports + " on " + node + (edits ? ", beside edits" : ""));
    for (int i = 0; i < reports; i++) {
      survey(node, millis);
    }
    for (long at = 0; at < millis; at += 500) {
      node.process.after(at * 1_000_000, () -> survey(node, 0));
    }
    for (long i = 0; edits && i < millis / 125 + DRAFTS; i++) {
      int length = i < millis / 125 ? DRAFT_BYTES : 0;
      send(125 * i, new Requests.Edit(callers.nextId(), i % DRAFTS, length));
    }
  }

  private void survey(Node node, long millis) {
    var _ = callers.query(node, new Requests.Survey(millis), QUERY_TIMEOUT);
  }

  private void send(long afterMillis, Order order) {
    Consumer<Node> call =
        node -> {
          var _ = callers.call(node, order);
        };
    cluster.driver.after(Duration.ofMillis(afterMillis), () -> customers.onAnyMember(call));
  }
}
