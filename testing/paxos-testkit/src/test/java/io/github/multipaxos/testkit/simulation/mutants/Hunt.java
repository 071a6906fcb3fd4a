package io.github.multipaxos.testkit.simulation.mutants;

import io.github.multipaxos.testkit.simulation.SeedLine;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.Tier;
import io.github.multipaxos.testkit.simulation.dispute.DisputeSearch;
import io.github.multipaxos.testkit.simulation.grants.GrantSearch;
import io.github.multipaxos.testkit.simulation.identity.IdentitySearch;
import io.github.multipaxos.testkit.simulation.minority.MinoritySearch;
import io.github.multipaxos.testkit.simulation.store.StoreSearch;
import io.github.multipaxos.testkit.simulation.suite.SessionSearch;
import io.github.multipaxos.testkit.simulation.suite.Suite;
import io.github.multipaxos.testkit.simulation.work.StepCounter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs seeds until one of them finds something, in a JVM whose class path begins with a mutant's
 * classes. Prints one line: {@code found|nothing SEEDS SECONDS [SENTENCE]}.
 */
final class Hunt {

  /** The profile of the mutants that do harm only between two clusters. */
  private static final String IDENTITY = "identity";

  /** The profile of the mutants that need the tests of paxos-coordination on the class path. */
  private static final String COORDINATION = "coordination";

  /** The profile of the mutants that do harm only to a store on disk. */
  private static final String STORE = "store";

  private Hunt() {}

  /**
   * Takes the tier, the first seed, the most seeds and seconds to spend, the invariant that is
   * expected to notice, and the profile.
   */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    Tier tier = Tier.valueOf(arguments[0]);
    long first = Long.parseLong(arguments[1]);
    int seeds = Integer.parseInt(arguments[2]);
    long limitNanos = Long.parseLong(arguments[3]) * 1_000_000_000L;
    long began = System.nanoTime();
    for (int spent = 1; spent <= seeds; spent++) {
      Optional<String> failure = run(tier, arguments[4], arguments[5], first + spent);
      long nanos = System.nanoTime() - began;
      if (failure.isPresent()) {
        print("found", spent, nanos, failure.get());
        return;
      }
      if (nanos > limitNanos) {
        print("nothing", spent, nanos, "");
        return;
      }
    }
    print("nothing", seeds, System.nanoTime() - began, "");
  }

  @SuppressWarnings("unchecked") // those modules are built after this one
  private static LongFunction<Optional<String>> search(String name)
      throws ReflectiveOperationException {
    return Class.forName("io.github.multipaxos." + name)
        .asSubclass(LongFunction.class)
        .getConstructor()
        .newInstance();
  }

  /** Runs one seed, and returns what it finds. Some invariants need runs of their own. */
  private static Optional<String> run(Tier tier, String expected, String profile, long seed)
      throws ReflectiveOperationException {
    return switch (profile) {
      case IDENTITY -> IdentitySearch.run(seed).failure().map(Throwable::getMessage);
      case STORE -> StoreSearch.run(seed).failure().map(Throwable::getMessage);
      case "minority" -> MinoritySearch.run(seed).failure().map(Throwable::getMessage);
      case "sessions" -> SessionSearch.run(seed);
      case "dispute" -> DisputeSearch.run(seed);
      case "grants" -> GrantSearch.run(seed);
      case COORDINATION -> search("coordination.CoordinationSimulation").apply(seed);
      case "service" -> search("replica.simulation.ServiceSimulation").apply(seed);
      case HostTests.PROFILE -> HostTests.run(expected);
      case "" -> expected.equals("I25") ? countWork(seed) : run(simulation(expected, tier, seed));
      default -> run(Suite.of(Suite.PROFILES.get(profile).apply(seed)));
    };
  }

  private static Optional<String> run(Simulation<?, ?, ?> simulation) {
    return simulation.attempt().finding().map(finding -> finding.failure().getMessage());
  }

  private static Simulation<?, ?, ?> simulation(String expected, Tier tier, long seed) {
    if (expected.equals("I22") || (tier == Tier.MODEL && seed % 8 == 7)) {
      return Suite.lagging(seed);
    }
    return expected.equals("I26") && seed % 4 == 1
        ? Suite.slowLinks(seed)
        : Suite.of(line(tier, seed));
  }

  private static Optional<String> countWork(long seed) throws ReflectiveOperationException {
    try {
      StepCounter.newRun().applyAsLong(seed);
      return Optional.empty();
    } catch (AssertionError e) { // a failure of another class loader's simulator
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static SeedLine line(Tier tier, long seed) {
    if (tier == Tier.FULL) {
      return Suite.full(seed);
    }
    return switch ((int) (seed % 8)) {
      case 0 -> Suite.mixed(seed);
      case 3, 6 -> Suite.leases(seed);
      default -> Suite.storm(seed);
    };
  }

  private static void print(String verdict, int seeds, long nanos, String sentence) {
    System.out.printf(
        Locale.ROOT,
        "%s %d %.1f %s%n",
        verdict,
        seeds,
        nanos / 1e9,
        sentence.replaceAll("\\s+", " "));
  }
}
