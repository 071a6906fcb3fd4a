package io.github.multipaxos.replica.simulation;

/** Invariant V7: timers are not late while the leader has time for them. */
final class Lateness {

  private static final long LATE_MILLIS = 2000;
  private static final long WINDOW = 10 * Cluster.SECOND;

  /** Since when a timer has been late under a leader, and how long that had worked by then. */
  private record Mark(NodeProcess leader, long nanos, long busyNanos) {}

  private final Cluster cluster;
  private Mark mark;
  private long pacedNanos = -1;

  Lateness(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Called each second. The deadlines are the model's, and the clock is the true one. */
  void check() {
    long now = cluster.nanos();
    if (cluster.leader().flatMap(it -> it.pacingMember()).isPresent()) {
      pacedNanos = now;
    }
    long lateMillis = cluster.driver.wallMillis() - cluster.answers.model().firstDeadlineMillis();
    NodeProcess leader =
        cluster.replicas().stream()
            .filter(it -> cluster.leads(it) && cluster.rates.isOwedSince(it, now - Cluster.SECOND))
            .map(it -> it.process)
            .findAny()
            .orElse(null);
    if (leader == null || lateMillis < LATE_MILLIS) {
      mark = null;
    } else if (mark == null || !mark.leader.equals(leader)) {
      mark = new Mark(leader, now, leader.shop().busyNanos());
    } else if (now - mark.nanos >= WINDOW) {
      long busyNanos = leader.shop().busyNanos() - mark.busyNanos;
      cluster.story.count("ten seconds with late timers");
      // Beside paced writers, timers get a third of the time (rule BD12).
      if (busyNanos < WINDOW / (pacedNanos >= mark.nanos ? 4 : 2)) {
        cluster.story.violate(
            "V7",
            "a timer is %d ms late, although the leader has worked for only %d ms of ten seconds"
                .formatted(lateMillis, busyNanos / 1_000_000));
      }
      mark = null;
    }
  }
}
