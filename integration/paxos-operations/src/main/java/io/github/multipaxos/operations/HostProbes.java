package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.operations.HostView.Obstacle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether a host is live and ready, by the rules of {@link HostOperations#health}.
 * Thread-safe.
 */
final class HostProbes implements AutoCloseable {

  private static final int MAX_REASONS = 10;
  private static final int MAX_NAMES = 5;

  private final HostView host;
  private final PerGroup<Replica> replicas;
  private volatile boolean wasReady;

  /** The node of a group, and what has been seen of its beginning. */
  private static final class Replica {
    private final PaxosNode<?, ?> node;
    private final CompletableFuture<Void> ready;
    private boolean hasDirectory;
    private boolean wasUnconfirmed;
    private boolean wasUnfounded;

    Replica(PaxosNode<?, ?> node, Obstacle obstacle) {
      this.node = node;
      this.ready = node.whenReady();
      note(node.details(), obstacle);
    }

    /** In a fleet, a node gets its directory only when the other hosts have answered. */
    private synchronized void note(NodeDetails details, Obstacle obstacle) {
      if (!hasDirectory) {
        hasDirectory = details.identity().incarnation() != 0;
        wasUnconfirmed = !details.awaited().isEmpty();
      }
      wasUnfounded |= obstacle == Obstacle.UNFOUNDED;
    }

    synchronized Seen see(String name, Obstacle obstacle, Audience audience) {
      NodeDetails details = node.details();
      note(details, obstacle);
      NodeHealth health = audience.healthOf(details);
      boolean isStopped = isStopped(details);
      boolean wasReady = health.isReady() || (ready.isDone() && !ready.isCompletedExceptionally());
      boolean isStarting = !isStopped && !wasReady;
      return new Seen(
          name,
          health,
          isStopped,
          wasUnconfirmed || wasUnfounded,
          isStarting,
          isStarting && wasUnfounded,
          obstacle == Obstacle.OTHER);
    }
  }

  private record Seen(
      String name,
      NodeHealth health,
      boolean isStopped,
      boolean isNew,
      boolean isStarting,
      boolean isUnfounded,
      boolean isJoining) {

    boolean isMain() {
      return name.equals(HostView.MAIN);
    }

    boolean isBlocked() {
      return !isStopped && !health.isLive();
    }

    int urgency() {
      return !health.isLive() ? 0 : !health.isReady() ? 1 : 2;
    }
  }

  HostProbes(HostView host) {
    this.host = host;
    this.replicas =
        PerGroup.of(host, (name, node) -> new Replica(node, host.obstacleOf(name)), replica -> {});
  }

  static boolean isStopped(NodeDetails details) {
    return details.role() == Role.STOPPED || details.failure().isPresent();
  }

  private List<Seen> see(Audience audience) {
    return replicas.all().entrySet().stream()
        .map(it -> it.getValue().see(it.getKey(), host.obstacleOf(it.getKey()), audience))
        .toList();
  }

  boolean isBlocked() {
    return see(Audience.OPERATOR).stream().anyMatch(Seen::isBlocked);
  }

  NodeHealth health() {
    return health(Audience.OPERATOR);
  }

  NodeHealth health(Audience audience) {
    Optional<String> end = host.end();
    if (end.isPresent()) {
      String why = end.get();
      return new NodeHealth(
          false,
          false,
          List.of(
              audience == Audience.OPERATOR
                  ? why
                  : "the host has stopped: " + audience.quote(why)));
    }
    boolean isHeld = host.isHeld();
    Map<String, StartProgress> starts = host.starts(); // first, since a group moves from there
    List<Seen> all = see(audience);
    Optional<NodeHealth> main = all.stream().filter(Seen::isMain).map(Seen::health).findAny();
    boolean isLive =
        main.map(NodeHealth::isLive).orElse(true)
            && all.stream().noneMatch(Seen::isBlocked)
            && starts.values().stream().noneMatch(StartProgress::isHung);
    // A new group needs all hosts, so a rolling restart that waited for it would never end.
    boolean skipsNew = wasReady || !all.stream().allMatch(Seen::isNew);
    boolean isServing =
        all.stream()
            .filter(it -> it.isMain() && !(it.isUnfounded() && skipsNew))
            .findAny()
            .map(it -> it.health().isReady())
            .orElse(all.stream().anyMatch(it -> it.health().isReady()));
    boolean isStarting =
        all.stream()
            .anyMatch(it -> it.isStarting() && !it.isUnfounded() && !(it.isNew() && skipsNew));
    // A serving host may add a group at any time, and stays ready meanwhile.
    boolean isOpening =
        isHeld || starts.values().stream().anyMatch(it -> !wasReady || it.isRestoring());
    boolean isReady =
        isLive && isServing && !isOpening && !isStarting && all.stream().noneMatch(Seen::isJoining);
    if (isReady) {
      wasReady = true;
    }
    return new NodeHealth(isLive, isReady, reasons(all, starts, isHeld));
  }

  /** Gives a reason once for all the groups that have it, the most urgent first. */
  private List<String> reasons(List<Seen> all, Map<String, StartProgress> starts, boolean isHeld) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    starts.forEach(
        (name, start) ->
            groups.computeIfAbsent(start.describe(), it -> new ArrayList<>()).add(name));
    for (Seen seen : all.stream().sorted(Comparator.comparingInt(Seen::urgency)).toList()) {
      for (String reason : seen.health().reasons()) {
        groups.computeIfAbsent(reason, it -> new ArrayList<>()).add(seen.name());
      }
    }
    List<String> reasons = new ArrayList<>();
    groups.entrySet().stream()
        .limit(MAX_REASONS)
        .forEach(it -> reasons.add(names(it.getValue()) + ": " + it.getKey()));
    if (groups.size() > MAX_REASONS) {
      reasons.add("/groups has the other reasons");
    }
    if (starts.isEmpty() && isHeld) {
      reasons.add("the application is still starting");
    } else if (starts.isEmpty() && all.isEmpty()) {
      reasons.add("no group has been started");
    }
    host.warnings().stream().filter(it -> !groups.containsKey(it)).forEach(reasons::add);
    return reasons;
  }

  /** Returns words such as "group a", or "groups a, b, c, d, e and 9 more". */
  static String names(List<String> groups) {
    int more = groups.size() - MAX_NAMES;
    return (groups.size() == 1 ? "group " : "groups ")
        + String.join(", ", groups.stream().limit(MAX_NAMES).toList())
        + (more > 0 ? " and " + more + " more" : "");
  }

  @Override
  public void close() {
    replicas.close();
  }
}
