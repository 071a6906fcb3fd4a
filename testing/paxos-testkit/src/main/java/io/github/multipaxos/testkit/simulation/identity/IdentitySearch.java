package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.Report;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One run of the search, determined by its seed. Two clusters are founded without mistakes. Random
 * changes and mistakes follow. Then addresses, options and directories are corrected, while nodes
 * that were sent to the wrong cluster keep running, and every voter must serve again.
 */
public final class IdentitySearch {

  private static final int STEPS = 14;
  private static final long RECOVERY_NANOS = 60 * Site.SECONDS;
  private static final long LOOK_NANOS = 500 * Site.MILLIS;

  private final long seed;
  private final Machines site;
  private final RandomSource random;
  private final Clients clients;
  private final Changes changes;
  private final Mishaps mishaps;
  private final List<Cluster> clusters;

  /**
   * The result of a run.
   *
   * @param report its statistics; operations that failed count as unknown
   * @param failure the invariant that was violated, if any
   * @param story what the operator did, and what the nodes did in response
   */
  public record Outcome(Report report, Optional<SimulationFailure> failure, List<String> story) {

    /** Returns the violation, if any, with the story that led to it. */
    public Optional<String> violation() {
      return failure.map(it -> it.getMessage() + "\n" + String.join("\n", story));
    }
  }

  private IdentitySearch(long seed) {
    this.seed = seed;
    this.random = new RandomSource(seed);
    this.site = new Machines(random.fork());
    this.clients = new Clients(site);
    this.changes = new Changes(site);
    this.mishaps = new Mishaps(site);
    int withIds = random.pick(List.of(0, 0, 1, 2, 2));
    this.clusters =
        List.of(new Cluster(site, "a", withIds > 0), new Cluster(site, "b", withIds > 1));
  }

  /** Runs a seed. The nodes log nothing: the story says why they stop. */
  public static Outcome run(long seed) {
    return AsyncLogger.diverted(line -> {}, () -> new IdentitySearch(seed).run());
  }

  private Outcome run() {
    clusters.forEach(Cluster::found);
    if (seed % 8 == 5) { // not drawn, so that recorded seeds keep their runs
      replaceThePeersOfAnAbsentMember(clusters.get(1));
    }
    requireService();
    for (Cluster cluster : clusters) {
      if (random.chance(0.4)) {
        cluster.voters().forEach(it -> it.reconfigure(it.usualOptions().existing()));
      }
    }
    requireService();
    Cluster busy = random.pick(clusters);
    int many = busy.voters().size() == 1 ? 4000 : 300; // a single node writes cheaply
    use(busy, random.pick(List.of(30, many)));
    use(otherThan(busy), random.pick(List.of(0, 0, 30)));
    clients.keepAsking(it -> it.directory().owner().isEmpty(), 0.5);
    site.run(2 * Site.SECONDS);
    long began = site.timeline().nanos();
    act(busy);
    long faultyNanos = site.timeline().nanos() - began;
    mishaps.correctAll();
    site.run(2 * Site.SECONDS);
    clusters.forEach(mishaps::correctRecordedAddresses);
    requireService();
    return new Outcome(report(faultyNanos), site.failure(), List.copyOf(site.story()));
  }

  /** A first member is cut off before the first command, and so has no history to compare. */
  private void replaceThePeersOfAnAbsentMember(Cluster cluster) {
    site.run(10 * Site.SECONDS);
    NodeId absent = cluster.voters().get(0).id();
    site.tell("the nodes with id " + absent + " are cut off before the first command");
    site.isolated().add(absent);
    site.run(5 * Site.SECONDS);
    changes.replaceAllBut(cluster, absent);
    site.run(10 * Site.SECONDS);
    site.isolated().remove(absent);
  }

  /** Starts the clients. Logs of very different lengths have no hash in common (rule L13). */
  private void use(Cluster cluster, int writes) {
    clients.writeInTurn(cluster, writes);
    clients.keepAsking(it -> it.runsFor(cluster), random.pick(List.of(0.0, 0.0, 0.1, 0.5)));
  }

  private void act(Cluster busy) {
    // Only ids and hashes tell clusters apart that have no voter id in common (rule N9).
    boolean areDisjoint = random.chance(0.4);
    List<Consumer<Cluster>> actions = drawActions();
    if (areDisjoint) {
      changes.moveAbove(busy, otherThan(busy));
      site.run(3 * Site.SECONDS);
      actions.addAll(joinerMistakes());
    } else {
      changeBoth();
    }
    for (int step = 0; step < STEPS && site.failure().isEmpty(); step++) {
      random.pick(actions).accept(random.pick(clusters));
      site.run(random.tailed(0, 1500 * Site.MILLIS));
    }
    site.run(4 * Site.SECONDS);
  }

  private List<Consumer<Cluster>> joinerMistakes() {
    return List.of(
        it -> changes.addToBoth(it, otherThan(it)),
        it -> changes.addStranger(it, otherThan(it)),
        it -> changes.addWithWrongList(it, otherThan(it)));
  }

  private void changeBoth() {
    List<Consumer<Cluster>> history = List.of(changes::grow, changes::replaceAll, it -> {});
    for (int round = 0; round < 2; round++) {
      clusters.forEach(it -> random.pick(history).accept(it));
      site.run(random.between(Site.SECONDS, 3 * Site.SECONDS));
    }
  }

  /** Leaves out about half of the kinds of action, so that the others meet more often. */
  private List<Consumer<Cluster>> drawActions() {
    List<Consumer<Cluster>> all = new ArrayList<>(joinerMistakes());
    all.addAll(
        List.of(
            changes::grow,
            changes::replaceOne,
            changes::replaceAll,
            changes::upgrade,
            changes::addFounder,
            mishaps::crash,
            mishaps::isolate,
            mishaps::reuseAddress,
            mishaps::startWrongly,
            mishaps::emptyFirstMembers,
            mishaps::emptyVoter));
    List<Consumer<Cluster>> drawn = new ArrayList<>(List.of(random.pick(all)));
    all.stream().filter(it -> random.chance(0.4)).forEach(drawn::add);
    return drawn;
  }

  private Cluster otherThan(Cluster cluster) {
    return clusters.get(1 - clusters.indexOf(cluster));
  }

  /** Checks invariant I17: every voter acknowledges a write, which also shows what it holds. */
  private void requireService() {
    Set<Machine> served = new HashSet<>();
    long end = site.timeline().nanos() + RECOVERY_NANOS;
    while (site.failure().isEmpty()) {
      List<Machine> waiting =
          clusters.stream()
              .flatMap(it -> it.voters().stream())
              .filter(
                  it ->
                      !served.contains(it)
                          || it.process().filter(LedgerNode::isAwaitingPeers).isPresent())
              .toList();
      if (waiting.isEmpty()) {
        return;
      }
      if (site.timeline().nanos() > end) {
        site.fail(
            "I17",
            waiting
                + " acknowledge no write, although nothing is wrong any more: "
                + waiting
                    .getFirst()
                    .process()
                    .map(LedgerNode::reasons)
                    .orElse(List.of("it does not run")));
      }
      clusters.stream().filter(IdentitySearch::awaitsFinalization).forEach(changes::upgrade);
      waiting.forEach(it -> clients.ask(it, true, () -> served.add(it)));
      site.run(LOOK_NANOS);
    }
  }

  /**
   * A cluster without an id stands in for an earlier release. A node of the other cluster that it
   * has added runs this release, and asks the operator for an upgrade before it serves (rule M12).
   */
  private static boolean awaitsFinalization(Cluster cluster) {
    return !cluster.beganWithId()
        && cluster.configuration().versions().level() < Levels.OWN.lowest()
        && cluster.voters().stream().anyMatch(it -> !it.config().upgradeDelay().isZero());
  }

  private Report report(long faultyNanos) {
    return new Report(
        seed,
        site.machines(it -> true).size(),
        "mistaken identities",
        Duration.ofNanos(faultyNanos),
        Duration.ofNanos(site.timeline().nanos()),
        site.timeline().done(),
        clusters.stream().mapToLong(Cluster::chosenSlots).sum(),
        clients.requested(),
        clients.answered(),
        0,
        clients.requested() - clients.answered(),
        site.story().hashCode(),
        site.coverage());
  }
}
