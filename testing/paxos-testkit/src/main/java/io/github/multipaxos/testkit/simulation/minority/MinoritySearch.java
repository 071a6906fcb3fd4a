package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.Report;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One run of the profile {@code minority}. After a time without faults, the ailments of the
 * minority change for up to a minute, while an operator may add a member, erase, and move the
 * leadership. The last ailments then stay, so that long waits occur.
 */
public final class MinoritySearch {

  /** How long the last ailments stay at least. The run then goes on while a wait is undecided. */
  private static final List<Integer> LAST_SECONDS = List.of(20, 20, 20, 20, 100);

  private static final int MOST_SECONDS = 600;

  private final long seed;
  private final RandomSource random;
  private final Cluster cluster;
  private final Verdict verdict;

  /**
   * The result of a run.
   *
   * @param report its statistics
   * @param failure the invariant that was violated, if any
   * @param story what the minority, the writers and the operator did, and who led
   */
  public record Outcome(Report report, Optional<SimulationFailure> failure, List<String> story) {

    /** Returns the violation, if any, with the story that led to it. */
    public Optional<String> violation() {
      return failure.map(it -> it.getMessage() + "\n" + String.join("\n", story));
    }
  }

  private MinoritySearch(long seed) {
    this.seed = seed;
    this.random = new RandomSource(seed);
    this.cluster = new Cluster(random.fork());
    this.verdict = cluster.verdict();
  }

  /** Runs a seed. The nodes log nothing. */
  public static Outcome run(long seed) {
    return AsyncLogger.diverted(line -> {}, () -> new MinoritySearch(seed).run());
  }

  private Outcome run() {
    cluster.found(random.fork());
    cluster.driver().advance(Duration.ofSeconds(1));
    Elections elections = new Elections(cluster);
    RateCheck rates = new RateCheck(cluster, elections);
    UrgentCheck urgent = new UrgentCheck(cluster, elections);
    WaitCheck waits = new WaitCheck(cluster);
    Writers writers = new Writers(cluster, random.fork(), rates, urgent);
    int calmSeconds = (int) random.between(3, 30);
    int changingSeconds = (int) random.between(1, 60);
    plan(Duration.ofSeconds(calmSeconds), Duration.ofSeconds(changingSeconds), elections);

    int seconds = calmSeconds + changingSeconds + random.pick(LAST_SECONDS);
    writers.start(cluster.driver().nanos() + Duration.ofSeconds(seconds - 10).toNanos());
    int second = 0;
    while (verdict.failure().isEmpty()
        && (second < seconds || (waits.isUndecided() && second < MOST_SECONDS))) {
      try {
        cluster.driver().advance(Duration.ofSeconds(1));
      } catch (RuntimeException | AssertionError e) {
        verdict.fail(
            "I18", "a node throws " + e + (e.getCause() == null ? "" : ": " + e.getCause()));
      }
      requireRunning();
      second++;
      elections.onSecondEnded();
      rates.onSecondEnded();
      urgent.onSecondEnded();
      waits.onSecondEnded();
    }
    Duration faulty = Duration.ofSeconds(Math.max(0, second - calmSeconds));
    return new Outcome(report(writers, faulty), verdict.failure(), verdict.story());
  }

  private void requireRunning() {
    for (Member member : cluster.healthy()) {
      if (!member.isRunning()) {
        verdict.fail("I18", member + " has stopped: " + member.process().stepped().failure());
      }
    }
  }

  private void plan(Duration calm, Duration changing, Elections elections) {
    long lastBeginNanos = cluster.driver().nanos() + calm.plus(changing).toNanos();
    for (Member member : cluster.minority()) {
      Ailments ailments = new Ailments(cluster, member, random.fork());
      cluster.driver().after(calm, () -> ailments.start(lastBeginNanos));
    }
    Consumer<Runnable> sometime =
        action -> cluster.driver().after(calm.plusNanos(random.below(changing.toNanos())), action);
    if (random.chance(0.3)) {
      sometime.accept(() -> join(lastBeginNanos));
    }
    if (random.chance(0.3)) {
      sometime.accept(() -> watch("erases", operated().node().erase()));
    }
    if (random.chance(0.3)) {
      sometime.accept(() -> transferLeadership(elections));
    }
  }

  /** Adds a member that ails too. A new voter replaces an ailing one, so the majority stays one. */
  private void join(long lastBeginNanos) {
    Member joiner = cluster.add(false);
    joiner.start();
    String address = "memory:" + joiner.id();
    Member old = random.pick(cluster.minority());
    boolean isLearner = random.chance(0.2);
    Consumer<MembershipEdit> change =
        isLearner
            ? it -> it.addLearner(joiner.id(), address)
            : it -> it.remove(old.id()).add(joiner.id(), address);
    verdict.tell(joiner + (isLearner ? " is to learn" : " is to replace " + old));
    watch("changes the members", operated().node().changeMembers(change));
    new Ailments(cluster, joiner, random.fork()).start(lastBeginNanos);
  }

  private void transferLeadership(Elections elections) {
    Member target = random.pick(random.chance(0.5) ? cluster.minority() : cluster.healthy());
    verdict.tell(target + " is to lead");
    for (Member member : cluster.members()) {
      if (member.nodeId().equals(cluster.leader().node()) && member.isRunning()) {
        elections.onTransfer();
        watch("moves the leadership", member.node().transferLeadership(target.nodeId()));
      }
    }
  }

  private Member operated() {
    return random.pick(cluster.healthyReplicas());
  }

  private void watch(String action, CompletableFuture<?> outcome) {
    verdict.count("operator " + action);
    verdict.tell("the operator " + action);
    var _ =
        outcome.whenComplete(
            (result, error) ->
                verdict.tell("the operator " + action + ": " + (error == null ? "done" : error)));
  }

  private Report report(Writers writers, Duration faulty) {
    return new Report(
        seed,
        cluster.members().size(),
        "a minority",
        faulty,
        Duration.ofNanos(cluster.driver().nanos()),
        cluster.driver().timeline().done(),
        NodeHandle.of(cluster.healthyReplicas().get(0).node()).status().chosenSlot(),
        writers.requested(),
        writers.answered(),
        writers.rejected(),
        writers.unknown(),
        31 * cluster.ledger().hash() + verdict.story().hashCode(),
        verdict.coverage());
  }
}
