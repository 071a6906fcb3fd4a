package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Invariants V3 and V4, as far as they concern the callers of healthy members. The same numbers
 * hold for both, and V3 is the one with a member that is not healthy.
 */
final class Rates {

  private static final long WINDOW = 10 * Cluster.SECOND;

  /** For so long after a cause, its backlog may still be waiting. */
  private static final long AFTERMATH = 25 * Cluster.SECOND;

  /** A limit of exactly a third must pass, although requests end in bursts. */
  private static final double LEAST_SHARE = 0.3;

  private record Request(long nanos, Node member) {}

  private record Owner(Node member, NodeProcess process) {}

  private final Cluster cluster;
  private final Deque<Request> sent = new ArrayDeque<>();
  private final Deque<Request> answered = new ArrayDeque<>();
  private final Map<SessionId, Owner> sessions = new HashMap<>();
  private final Map<Integer, Long> timerNanos = new TreeMap<>();
  private Object ballot = "";
  private long excusedNanos;
  private long largeTablesNanos = -AFTERMATH;
  private long restlessNanos = -AFTERMATH;
  private long largeStepNanos = -AFTERMATH;

  Rates(Cluster cluster) {
    this.cluster = cluster;
  }

  void onSent(Node member) {
    sent.add(new Request(cluster.nanos(), member));
  }

  void onAnswer(Node member) {
    answered.add(new Request(cluster.nanos(), member));
  }

  void onTimers(Node member, long nanos) {
    timerNanos.merge(member.id, nanos, Long::sum);
  }

  void onLargeStep() {
    largeStepNanos = cluster.nanos();
  }

  /** Notes a session whose client lives as long as its process. */
  void onSession(SessionId session, Node member) {
    sessions.putIfAbsent(session, new Owner(member, member.process));
  }

  /** Notes a fault of all members, such as a step of their clocks. */
  void excuse() {
    excusedNanos = cluster.nanos();
  }

  /** Returns whether the callers of a member have had a right to its service since a time. */
  private boolean isOwedSince(Node member, long nanos) {
    return excusedNanos < nanos && member.isHealthySince(nanos) && cluster.hasMajoritySince(nanos);
  }

  void onExpiry(SessionId session) {
    Owner owner = sessions.remove(session);
    if (owner != null
        && owner.process.isAlive()
        && isOwedSince(owner.member, cluster.nanos() - WINDOW)) {
      violate("the session " + session + " of a live client on " + owner.member + " has expired");
    }
  }

  /** An election is noticed only when it has ended, so the verdict waits for one. */
  void onUrgentFailure(Node member, long sentNanos, Throwable failure) {
    cluster.driver.after(
        Duration.ofSeconds(5),
        () -> {
          if (isOwedSince(member, sentNanos - Cluster.SECOND)) {
            violate("an urgent command on " + member + " fails with " + failure);
          }
        });
  }

  void onStateFull(Throwable failure) {
    if (cluster.nanos() - largeTablesNanos > AFTERMATH && !hasLargeTables()) {
      cluster.story.violate(Known.FOREIGN_HEAP, failure.getMessage());
    }
  }

  private boolean hasLargeTables() {
    return cluster.replicas().stream()
        .anyMatch(it -> it.isUp() && it.process.shop().hasLargeTables());
  }

  /** Called each second. */
  void check() {
    long now = cluster.nanos();
    noteCauses(now);
    for (Deque<Request> requests : List.of(sent, answered)) {
      while (!requests.isEmpty() && requests.element().nanos < now - WINDOW) {
        requests.remove();
      }
    }
    List<Node> owed =
        cluster.replicas().stream().filter(it -> isOwedSince(it, now - WINDOW)).toList();
    long wanted = sent.stream().filter(it -> owed.contains(it.member)).count();
    long served = answered.stream().filter(it -> owed.contains(it.member)).count();
    if (wanted >= 35) {
      cluster.story.count("seconds in which the rate is checked");
      if (served < LEAST_SHARE * wanted) {
        violate(
            "in ten seconds, the healthy "
                + owed
                + " have answered "
                + served
                + " of "
                + wanted
                + " commands");
      }
    }
  }

  private void noteCauses(long now) {
    Object present = cluster.leader().<Object>map(it -> it.status().ballot()).orElse(ballot);
    if (!present.equals(ballot)) {
      cluster.story.tell("a new ballot", present);
      ballot = present;
      excuse();
    }
    if (Stream.of(NodeWarning.STATE_DISPUTED, NodeWarning.STATE_FULL)
        .flatMap(cluster::warnings)
        .findAny()
        .isPresent()) {
      excuse(); // onStateFull checks that the tables are really full.
    }
    largeTablesNanos = hasLargeTables() ? now : largeTablesNanos;
    if (timerNanos.values().stream().anyMatch(it -> it > Cluster.SECOND / 2)) {
      restlessNanos = now;
    }
    timerNanos.clear();
  }

  /** Returns whether timers have recently taken most of the time of a member. */
  boolean hasRestlessTimers() {
    return cluster.nanos() - restlessNanos < AFTERMATH;
  }

  private void violate(String what) {
    long since = cluster.nanos() - WINDOW;
    if (hasRestlessTimers()) {
      cluster.story.violate(Known.RESTLESS_TIMER, what);
    } else if (cluster.nanos() - largeStepNanos < AFTERMATH) {
      cluster.story.violate(Known.LARGE_STEP, what);
    } else {
      boolean isFaultless = cluster.nodes().stream().allMatch(it -> it.isHealthySince(since));
      cluster.story.violate(isFaultless ? "V4" : "V3", what);
    }
  }
}
