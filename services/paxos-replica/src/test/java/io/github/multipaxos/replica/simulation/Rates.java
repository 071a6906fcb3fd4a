package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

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

  /** A healthy majority may have so many elections within a minute. */
  private static final int MOST_ELECTIONS = 6;

  private record Request(long nanos, Node member) {}

  private record Step(long nanos, Node member, long costNanos) {}

  private record Owner(Node member, NodeProcess process, ClientSession<?, ?> session) {

    /**
     * A client does that in a long outage, and its session then expires when the service is back.
     */
    boolean hasGivenUp() {
      return session.end().filter(it -> it.getMessage().contains("grace period")).isPresent();
    }
  }

  private final Cluster cluster;
  private final Deque<Request> sent = new ArrayDeque<>();
  private final Deque<Request> answered = new ArrayDeque<>();
  private final Map<SessionId, Owner> sessions = new HashMap<>();
  private final Set<SessionId> expired = new TreeSet<>();
  private final Deque<Request> failedQueries = new ArrayDeque<>();
  private final Deque<Request> answeredQueries = new ArrayDeque<>();
  private final Deque<Step> steps = new ArrayDeque<>();
  private final Deque<Step> timers = new ArrayDeque<>();
  private final Deque<Long> electionNanos = new ArrayDeque<>();
  private Ballot ballot = Ballot.NONE;
  private long excusedNanos;
  private long faultyLeaderNanos;
  private long largeTablesNanos = -AFTERMATH;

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
    timers.add(new Step(cluster.nanos(), member, nanos));
  }

  void onQuery(Node member, boolean isAnswered) {
    (isAnswered ? answeredQueries : failedQueries).add(new Request(cluster.nanos(), member));
  }

  void onStep(Node member, long nanos) {
    steps.add(new Step(cluster.nanos(), member, nanos));
  }

  /** Notes a session whose client lives as long as its process. */
  void onSession(ClientSession<?, ?> session, Node member) {
    session
        .id()
        .ifPresent(it -> sessions.putIfAbsent(it, new Owner(member, member.process, session)));
  }

  /** Notes a fault of all members, such as a step of their clocks. */
  void excuse() {
    excusedNanos = cluster.nanos();
  }

  /** Returns whether the callers of a member have had a right to its service since a time. */
  boolean isOwedSince(Node member, long nanos) {
    return excusedNanos < nanos
        && member.isHealthySince(nanos)
        && cluster.hasMajoritySince(nanos)
        && (member.release.equals(member.confirmedRelease)
            || isMajority(it -> it.isHealthySince(nanos)));
  }

  /** A member with a new release answers only what a majority of the replicas confirms (L21). */
  private void noteConfirmedReleases(long now) {
    for (Node member : cluster.replicas()) {
      if (isMajority(it -> it.release.equals(member.release) && it.isHealthySince(now - WINDOW))) {
        member.confirmedRelease = member.release;
      }
    }
  }

  private boolean isMajority(Predicate<Node> condition) {
    List<Node> replicas = cluster.replicas();
    return 2 * replicas.stream().filter(condition).count() > replicas.size();
  }

  void onExpiry(SessionId session) {
    Owner owner = sessions.get(session);
    if (expired.add(session) // Each member applies the expiry, and only the first tells its time.
        && owner != null
        && owner.process.isAlive()
        && !owner.hasGivenUp()
        && isOwedSince(owner.member, cluster.nanos() - WINDOW)) {
      violate("the session " + session + " of a live client on " + owner.member + " has expired");
    }
  }

  /**
   * The replacement of a faulty leader can take three election timeouts (rules E3 and E4). It is
   * noticed only when it has ended, so the verdict waits for one.
   */
  void onUrgentFailure(Node member, long sentNanos, Throwable failure) {
    cluster.driver.after(
        Duration.ofSeconds(5),
        () -> {
          if (faultyLeaderNanos < sentNanos && isOwedSince(member, sentNanos - Cluster.SECOND)) {
            violate("an urgent command on " + member + " fails with " + failure);
          }
        });
  }

  void onStateFull(Throwable failure) {
    if (cluster.nanos() - largeTablesNanos > AFTERMATH && !hasLargeTables()) {
      cluster.story.violate("V3", "no tables are large, and a command fails with " + failure);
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
    for (Deque<Request> requests : List.of(sent, answered, failedQueries, answeredQueries)) {
      while (!requests.isEmpty() && requests.element().nanos < now - WINDOW) {
        requests.remove();
      }
    }
    List<Node> owed =
        cluster.replicas().stream().filter(it -> isOwedSince(it, now - WINDOW)).toList();
    checkQueries(owed);
    checkSteps(owed, steps, "the steps of migrations");
    long wanted = sent.stream().filter(it -> owed.contains(it.member)).count();
    long served = answered.stream().filter(it -> owed.contains(it.member)).count();
    // Timers may take the time that commands do not want.
    checkSteps(served < 0.8 * wanted ? owed : List.of(), timers, "timers");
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

  private void checkQueries(List<Node> owed) {
    long failed = failedQueries.stream().filter(it -> owed.contains(it.member)).count();
    if (failed >= 6 && answeredQueries.stream().noneMatch(it -> owed.contains(it.member))) {
      violate(
          "in ten seconds, the healthy " + owed + " have answered none of " + failed + " queries");
    }
  }

  /** The load is below what a member can apply, so it would not show steps without a rest. */
  private void checkSteps(List<Node> owed, Deque<Step> steps, String what) {
    steps.removeIf(it -> it.nanos < cluster.nanos() - WINDOW);
    for (Node member : owed) {
      long nanos =
          steps.stream().filter(it -> it.member.equals(member)).mapToLong(Step::costNanos).sum();
      if (nanos > WINDOW / 3 * 2) {
        violate(
            "in ten seconds, " + what + " have taken " + nanos / 1_000_000 + " ms of " + member);
      }
    }
  }

  private void noteElection(long now) {
    Ballot present = cluster.leader().map(it -> it.ballot()).orElse(ballot);
    if (present.equals(ballot)) {
      return;
    }
    cluster.story.tell("a new ballot", present + ", of member " + present.node());
    if (present.epoch() == ballot.epoch()) {
      electionNanos.add(now);
    }
    if (cluster.nodes().stream()
        .noneMatch(it -> it.nodeId().equals(ballot.node()) && it.isHealthySince(now - WINDOW))) {
      faultyLeaderNanos = now;
    }
    ballot = present;
    long since = now - 60 * Cluster.SECOND;
    electionNanos.removeIf(it -> it < since);
    if (electionNanos.size() > MOST_ELECTIONS && cluster.hasMajoritySince(since)) {
      violate("a healthy majority has had " + electionNanos.size() + " leaders within a minute");
    }
  }

  private void noteCauses(long now) {
    noteElection(now);
    noteConfirmedReleases(now);
    // Random losses can delay a single command beyond any limit.
    if (cluster.nodes().stream().anyMatch(it -> it.losesMessages && cluster.leads(it))) {
      faultyLeaderNanos = now;
    }
    boolean mayBeFull = now - largeTablesNanos <= AFTERMATH;
    if (cluster.shows(NodeWarning.STATE_DISPUTED)
        || (mayBeFull && cluster.shows(NodeWarning.STATE_FULL))) {
      excuse();
    }
    largeTablesNanos = hasLargeTables() ? now : largeTablesNanos;
  }

  private void violate(String what) {
    long since = cluster.nanos() - WINDOW;
    boolean isFaultless = cluster.nodes().stream().allMatch(it -> it.isHealthySince(since));
    cluster.story.violate(isFaultless ? "V4" : "V3", what);
  }
}
