package io.github.multipaxos.testkit.simulation.dispute;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.guard.ClusterNote.Kind;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Leads a cluster under load through a dispute, and cuts the power at one of its steps. The seed
 * counts through the steps, victims, canaries and remedies, and draws everything else.
 */
public final class DisputeSearch {

  private enum Step {
    DIVERGED,
    SEEN,
    PROPOSED,
    CHOSEN,
    APPLIED,
    REMEDY,
    SETTLEMENT_PROPOSED,
    SETTLEMENT_CHOSEN
  }

  private static final List<List<Integer>> VICTIMS =
      List.of(
          List.of(1),
          List.of(2),
          List.of(CanaryCluster.WITNESS),
          List.of(1, 2, CanaryCluster.WITNESS));
  private static final int STEPS = Step.values().length;

  /** So many consecutive seeds have every combination. */
  static final int COMBINATIONS = STEPS * VICTIMS.size() * 2 * 2;

  private final RandomSource random;
  private final CanaryCluster cluster;
  private final Step crashStep;
  private final List<Integer> victims;
  private final int canary;
  private final int sound;
  private final boolean removes;
  private final List<String> findings = new ArrayList<>();
  private boolean isRemedied;
  private long acknowledged;

  private DisputeSearch(long seed) {
    int combination = Math.floorMod(seed, COMBINATIONS);
    crashStep = Step.values()[combination % STEPS];
    canary = 2 - combination / STEPS % 2;
    sound = 3 - canary;
    removes = combination / STEPS / 2 % 2 == 1;
    victims = VICTIMS.get(combination / STEPS / 4);
    random = new RandomSource(seed);
    cluster = new CanaryCluster(canary, random.chance(0.5));
    cluster.nodes.delays().roundTrips(3, millis(1, 40)).syncs(3, millis(1, 20));
  }

  /** Returns what the run of a seed finds. */
  public static Optional<String> run(long seed) {
    DisputeSearch search = new DisputeSearch(seed);
    search.play();
    return search.findings.stream().findFirst().map(it -> it + " (seed=" + seed + ")");
  }

  private Duration millis(long least, long most) {
    return Duration.ofMillis(random.between(least, most));
  }

  private void play() {
    offerLoad();
    cluster.driver.advance(millis(0, 1500));
    var _ = cluster.node(1).propose(CanaryCluster.FAULTY);
    reach(Step.DIVERGED, () -> cluster.count(canary) > CanaryCluster.ERROR);
    reach(Step.SEEN, () -> cluster.running.stream().anyMatch(cluster::isDisputed));
    reach(Step.PROPOSED, () -> cluster.proposed.contains(Kind.DISPUTED));
    reach(Step.CHOSEN, () -> cluster.chosen.containsKey(Kind.DISPUTED));
    reach(Step.APPLIED, cluster::isDisputedEverywhere);
    cluster.driver.advance(millis(0, 4000));
    require(!cluster.chosen.containsKey(Kind.SETTLED), "I37: the dispute has settled itself");
    isRemedied = true;
    if (removes) {
      removeCanary();
    } else {
      cluster.rollBack();
    }
    cluster.driver.advance(millis(0, 200));
    reach(Step.REMEDY, () -> true);
    reach(Step.SETTLEMENT_PROPOSED, () -> cluster.proposed.contains(Kind.SETTLED));
    reach(Step.SETTLEMENT_CHOSEN, () -> cluster.chosen.containsKey(Kind.SETTLED));
    await("readiness", () -> cluster.isReady(sound) && (removes || cluster.isReady(canary)));
    long before = acknowledged;
    await("service", () -> acknowledged > before + 10);
  }

  /** Repeats the request, because a crash may lose it. */
  private void removeCanary() {
    if (cluster.running.contains(sound)
        && NodeHandle.of(cluster.node(sound))
            .status()
            .members()
            .members()
            .containsKey(NodeId.of(canary))) {
      var _ = cluster.node(sound).changeMembers(to -> to.remove(canary));
    }
    cluster.driver.after(Duration.ofSeconds(3), this::removeCanary);
  }

  private void reach(Step step, BooleanSupplier isReached) {
    await(step.name(), isReached);
    if (step == crashStep) {
      victims.forEach(cluster::crash);
      for (int victim : victims) {
        cluster.driver.advance(random.chance(0.3) ? millis(0, 500) : millis(2000, 5000));
        cluster.start(victim);
      }
    }
  }

  private void await(String what, BooleanSupplier isReached) {
    require(
        cluster.driver.runUntil(
            () -> !findings.isEmpty() || isReached.getAsBoolean(), Duration.ofMinutes(1)),
        "I17: the cluster does not get to " + what);
  }

  private void offerLoad() {
    for (int id : cluster.running) {
      check(id);
      if (id != CanaryCluster.WITNESS) {
        ask(id);
      }
    }
    cluster.driver.after(millis(20, 300), this::offerLoad);
  }

  private void check(int id) {
    NodeStatus status = NodeHandle.of(cluster.node(id)).status();
    require(status.failure().isEmpty(), "I18: node " + id + " has stopped: " + status.failure());
    long noteSlot = cluster.chosen.getOrDefault(Kind.DISPUTED, Long.MAX_VALUE);
    if (!isRemedied) {
      require(
          status.appliedSlot() < noteSlot || !cluster.isReady(id),
          "I37: node " + id + " is ready during a dispute");
      require(
          cluster.nodes.process(id).leaderToken() < noteSlot,
          "I37: node " + id + " has begun a term during a dispute");
    }
  }

  private void ask(int id) {
    boolean isAfterNote = cluster.chosen.containsKey(Kind.DISPUTED);
    boolean isCommand = random.chance(0.6);
    long before = acknowledged;
    var answer =
        isCommand ? cluster.node(id).propose("next") : cluster.read(id, Consistency.LINEARIZABLE);
    var _ =
        answer.thenAccept(
            count -> {
              acknowledged += isCommand ? 1 : 0;
              require(count > before, "I11: node " + id + " lacks acknowledged commands");
              require(
                  !isAfterNote || (isRemedied && count < CanaryCluster.ERROR),
                  "I37: node " + id + " has answered from a disputed state");
            });
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      findings.add(otherwise);
    }
  }
}
