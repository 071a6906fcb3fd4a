package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Invariant V5: whatever makes no progress for a minute has a warning. */
final class Waits {

  /** A minute, and the time that a member may need to notice. */
  private static final long PATIENCE = 70 * Cluster.SECOND;

  /** A leader that lags has handed over by then. */
  private static final long LEADER_PATIENCE = 15 * Cluster.SECOND;

  private static final int CAUGHT_UP_SLOTS = 100;

  /** A process that has run this long is no part of a loop of restarts. */
  private static final long STEADY_PROCESS = 30 * Cluster.SECOND;

  /** The best value of something that should rise, and since when it has been silent. */
  private record Mark(long best, long sinceNanos) {}

  private record Gauge(NodeProcess process, String unit) {}

  private final Cluster cluster;
  private Map<String, Mark> marks = new HashMap<>();
  private Map<String, Mark> earlier = Map.of();

  /** The best progress of each process of a joiner, and when that process was first seen. */
  private final Map<Gauge, Mark> ofProcesses = new HashMap<>();

  private final Map<NodeProcess, Long> firstLed = new HashMap<>();

  Waits(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Called each second. A cluster without a leader says so on every member. */
  void check() {
    earlier = marks;
    marks = new HashMap<>();
    if (cluster.replicas().stream().noneMatch(it -> cluster.leads(it) && it.isPaused())) {
      cluster.leader().ifPresent(this::check);
    }
  }

  private void check(NodeDetails leader) {
    NodeDetails foremost = cluster.foremost().orElse(leader);
    // A leader that has just caught up cannot tell when the steps in its log were made.
    long now = cluster.nanos();
    boolean hasJustCaughtUp =
        cluster.replicas().stream()
            .anyMatch(
                it ->
                    cluster.leads(it)
                        && it.isHealthySince(now)
                        && !it.isHealthySince(now - PATIENCE));
    // Nobody else can count the minute for a sole voter that restarts.
    boolean isSoleAndNew =
        leader.members().membership().voters().size() == 1
            && cluster.replicas().stream()
                .filter(cluster::leads)
                .anyMatch(it -> now - firstLed.computeIfAbsent(it.process, any -> now) < PATIENCE);
    Consumer<String> violate = isSoleAndNew ? it -> {} : it -> cluster.story.violate("V5", it);
    Consumer<String> blameLeader = hasJustCaughtUp ? it -> {} : violate;
    if (cluster.receiver.awaitsRows()) {
      watch(
          "the outbox",
          cluster.receiver.arrived(),
          cluster.shows(NodeWarning.DELIVERY_FAILED),
          blameLeader);
    }

    int version = foremost.members().versions().commands();
    List<MigrationProgress> migrations = foremost.statistics().migrations();
    if (migrations.stream().anyMatch(it -> it.version() <= version && it.finishedSlot() == 0)) {
      long rows = migrations.stream().mapToLong(MigrationProgress::rowsDone).sum();
      watch("a migration", rows, cluster.shows(NodeWarning.MIGRATION_STALLED), blameLeader);
    }
    Set<NodeId> joining = leader.members().all(ConfiguredMember.Kind.JOINING);
    for (Node node : cluster.nodes()) {
      NodeDetails its = cluster.detailsOf(node).orElse(null);
      if (its == null) {
        continue; // Its own alert names a member that is down.
      }
      boolean leadsIdly = its.role() == Role.LEADER && node.process.driven().leaderToken() == 0;
      if (leadsIdly
          && its.ballot().equals(leader.ballot())
          && !node.isHealthySince(cluster.nanos())
          && couldLead(node)) {
        watch(
            "the term of " + node,
            0,
            false,
            LEADER_PATIENCE,
            it ->
                cluster.story.violate(
                    "V5",
                    node
                        + " leads, but is still replaying its log, so the outbox and the migrations wait although the others keep up"));
      }
      if (joining.contains(node.nodeId())) {
        // A joiner that has caught up gets its vote together with the others, which are watched
        // too.
        long behind = behind(node, leader);
        boolean waitsForOther =
            behind < CAUGHT_UP_SLOTS
                && cluster.nodes().stream()
                    .filter(it -> joining.contains(it.nodeId()))
                    .anyMatch(it -> isNamed(it) || behind(it, leader) >= CAUGHT_UP_SLOTS);
        // Paced writers leave slots with few commands, so a joiner can gain in commands alone.
        boolean gainsInSlots = gainsSinceItsStart(node, "slots", -behind);
        boolean gainsInCommands =
            gainsSinceItsStart(node, "commands", -cluster.answers.commandsAfter(its.appliedSlot()));
        boolean isExcused = gainsInSlots || gainsInCommands || isNamed(node) || waitsForOther;
        watch("the joining " + node, -behind, isExcused, violate);
      }
      if (leader.pacingMember().equals(Optional.of(node.nodeId()))) {
        cluster.story.count("seconds of pacing");
        watch("the pacing for " + node, 0, isNamed(node), violate);
      }
      if (foremost.erasing().contains(node.nodeId())) {
        boolean isExplained =
            isNamed(node) || cluster.shows(NodeWarning.NOT_ERASED) || !cluster.isReady(node);
        watch("the erasure of " + node, its.snapshotSlot(), isExplained, violate);
      }
    }
  }

  /**
   * Returns how many chosen slots a member has yet to apply, or 0 if it is down. What the leader
   * has applied is no measure for that, because the leader may be replaying its log too.
   */
  private long behind(Node node, NodeDetails leader) {
    return cluster.detailsOf(node).map(it -> leader.chosenSlot() - it.appliedSlot()).orElse(0L);
  }

  /**
   * Returns whether a steady process has come closer than ever. After a restart it replays its log,
   * and may need more than a minute to get as far as the process before it.
   */
  private boolean gainsSinceItsStart(Node node, String unit, long progress) {
    Gauge gauge = new Gauge(node.process, unit);
    Mark mark = ofProcesses.computeIfAbsent(gauge, any -> new Mark(progress, cluster.nanos()));
    ofProcesses.put(gauge, new Mark(Math.max(progress, mark.best), mark.sinceNanos));
    return progress > mark.best && cluster.nanos() - mark.sinceNanos >= STEADY_PROCESS;
  }

  /** Returns whether a healthy majority has had a member that could lead in place of this one. */
  private boolean couldLead(Node instead) {
    long since = cluster.nanos() - LEADER_PATIENCE;
    return cluster.hasMajoritySince(since)
        && !cluster.shows(NodeWarning.STATE_DISPUTED)
        && cluster.serving().stream()
            .anyMatch(it -> it.id != instead.id && it.isHealthySince(since));
  }

  private boolean isNamed(Node node) {
    return cluster.warnings().anyMatch(it -> it.peer().equals(Optional.of(node.nodeId())));
  }

  private void watch(String what, long progress, boolean hasWarning, Consumer<String> violate) {
    watch(what, progress, hasWarning, PATIENCE, violate);
  }

  private void watch(
      String what, long progress, boolean hasWarning, long patience, Consumer<String> violate) {
    Mark mark = earlier.get(what);
    if (mark == null || progress > mark.best || hasWarning) {
      mark = new Mark(progress, cluster.nanos());
    } else if (cluster.nanos() - mark.sinceNanos > patience) {
      violate.accept(what + " has made no progress for a minute, and no warning says so");
    }
    marks.put(what, mark);
  }
}
