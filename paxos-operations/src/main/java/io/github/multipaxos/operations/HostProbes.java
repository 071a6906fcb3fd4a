package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Decides whether a host is live and ready, by the rules of {@link HostHealth}. Thread-safe. */
final class HostProbes implements AutoCloseable {

  private static final int MAX_REASONS = 10;
  private static final int MAX_NAMES = 5;

  private final HostView host;
  private final PerGroup<Replica> replicas;
  private volatile boolean wasReady;

  /** A replica, and whether its directory was still unconfirmed when it was first seen. */
  private record Replica(PaxosNode<?, ?> node, boolean isNew, CompletableFuture<Void> ready) {

    Seen see(String name) {
      NodeDetails details = node.details();
      NodeHealth health = details.health();
      boolean isStopped = isStopped(details);
      boolean wasReady = health.isReady() || (ready.isDone() && !ready.isCompletedExceptionally());
      return new Seen(name, health, isStopped, isNew, !isStopped && !wasReady);
    }
  }

  private record Seen(
      String name, NodeHealth health, boolean isStopped, boolean isNew, boolean isStarting) {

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
        PerGroup.of(
            host,
            (name, node) -> new Replica(node, !node.status().awaited().isEmpty(), node.whenReady()),
            replica -> {});
  }

  static boolean isStopped(NodeDetails details) {
    return details.status().role() == Role.STOPPED || details.status().failure().isPresent();
  }

  private List<Seen> see() {
    return replicas.all().entrySet().stream().map(it -> it.getValue().see(it.getKey())).toList();
  }

  boolean isBlocked() {
    return see().stream().anyMatch(Seen::isBlocked);
  }

  NodeHealth health() {
    Optional<String> end = host.end();
    if (end.isPresent()) {
      return new NodeHealth(false, false, List.of(end.get()));
    }
    List<Seen> all = see();
    Optional<NodeHealth> main = all.stream().filter(Seen::isMain).map(Seen::health).findAny();
    boolean isLive =
        main.map(NodeHealth::isLive).orElse(true) && all.stream().noneMatch(Seen::isBlocked);
    boolean isServing =
        main.map(NodeHealth::isReady).orElse(all.stream().anyMatch(it -> it.health().isReady()));
    // A new group needs all hosts, so a rolling restart that waited for it would never end.
    boolean skipsNew = wasReady || !all.stream().allMatch(Seen::isNew);
    boolean isStarting = all.stream().anyMatch(it -> it.isStarting() && !(it.isNew() && skipsNew));
    boolean isReady = isLive && isServing && !isStarting;
    if (isReady) {
      wasReady = true;
    }
    return new NodeHealth(isLive, isReady, reasons(all));
  }

  /** Gives a reason once for all the groups that have it, the most urgent first. */
  private List<String> reasons(List<Seen> all) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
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
    if (all.isEmpty()) {
      reasons.add("no group has been started");
    }
    reasons.addAll(host.warnings());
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
