package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.List;
import java.util.Optional;

/**
 * One run of the search, determined by its seed. A cluster suffers faults, must serve again, and is
 * lost. The same happens to the cluster that is restored or recovered from it.
 */
public final class StoreSearch {
  private static final int CLUSTERS = 2;
  private static final int STEPS = 8;

  private final StoreSite site;
  private final Operator operator;
  private final boolean isWrapped;

  /**
   * The result of a run.
   *
   * @param failure the invariant that was violated, if any
   * @param story the faults, and what the nodes did and logged in response
   */
  public record Outcome(
      Optional<SimulationFailure> failure, List<String> story, Coverage coverage) {
    /** Returns the violation, if any, with the story that led to it. */
    public Optional<String> violation() {
      return failure.map(it -> it.getMessage() + "\n" + String.join("\n", story));
    }
  }

  private StoreSearch(long seed, boolean hasBadCommands) {
    this.site = new StoreSite(seed, hasBadCommands);
    this.operator = new Operator(site);
    this.isWrapped = seed % 4 == 0 && !hasBadCommands;
  }

  /** Runs a seed. */
  public static Outcome run(long seed) {
    return run(seed, false);
  }

  static Outcome run(long seed, boolean hasBadCommands) {
    StoreSearch search = new StoreSearch(seed, hasBadCommands);
    StoreSite site = search.site;
    return new Outcome(
        AsyncLogger.diverted(site::tell, search::attempt), site.story(), site.coverage());
  }

  private Optional<SimulationFailure> attempt() {
    try {
      live();
      return Optional.empty();
    } catch (SimulationFailure e) {
      return Optional.of(e);
    }
  }

  private void live() {
    RandomSource random = site.random();
    TableStore.Kind kind =
        new TableStore.Kind(
            random.chance(0.7),
            random.chance(0.2),
            random.chance(0.7),
            random.pick(List.of(1, 10, 40)),
            isWrapped);
    Cluster first = new Cluster(site, 'a', new History(site), kind);
    first.found(random.pick(List.of(1, 3, 3)));
    first.requireService();
    Optional<Cluster> next = Optional.of(first);
    for (int left = CLUSTERS; next.isPresent(); left--) {
      Cluster cluster = next.get();
      if (cluster != first && random.chance(0.4)) {
        cluster.requireService();
        cluster.grow();
        cluster.requireService();
      }
      suffer(cluster);
      next = left > 1 ? operator.replace(cluster) : Optional.empty();
    }
  }

  private void suffer(Cluster cluster) {
    site.badCommands.begin(cluster);
    Mishaps mishaps = new Mishaps(site, cluster);
    for (int step = 0; step < STEPS; step++) {
      site.run(site.random().tailed(0, Site.SECONDS));
      if (site.random().chance(0.2)) {
        operator.backUp(site.random().pick(cluster.machines()));
      }
      mishaps.strike();
    }
    site.run(Site.SECONDS);
    mishaps.end();
    site.badCommands.end();
    if (cluster.machines().size() > 1 || !cluster.machines().get(0).isDamaged()) {
      cluster.requireService();
    }
  }
}
