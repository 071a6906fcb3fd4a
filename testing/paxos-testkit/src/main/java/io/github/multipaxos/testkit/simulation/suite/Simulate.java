package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.testkit.simulation.Finding;
import io.github.multipaxos.testkit.simulation.Report;
import io.github.multipaxos.testkit.simulation.SeedLine;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.identity.IdentitySearch;
import io.github.multipaxos.testkit.simulation.minority.MinoritySearch;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Runs simulations for a given time on several threads, and prints the progress. Each thread runs
 * at least one seed.
 *
 * <p>Settings are system properties: {@code minutes} (1), {@code threads} (one per core), {@code
 * profile} (one of {@link Suite#PROFILES}, {@code identity}, {@code minority} or {@code sessions};
 * {@code busy}), {@code first}, the first seed (by default taken from the clock, and printed), and
 * {@code keep}, the file to which failed runs are added ({@code regressions.txt} in the working
 * directory). With {@code seed}, it runs only that one. Exits with status 1 if any run failed.
 */
public final class Simulate {

  private static final long PROGRESS_MILLIS = 10_000;
  private static final int MOST_FINDINGS = 10;
  private static final int MINORITY_ONE_IN = 5;
  private static final long MINUTE_NANOS = 60_000_000_000L;

  private final RunTotals totals = new RunTotals();
  private final AtomicLong nextSeed;
  private final AtomicInteger finishedThreads = new AtomicInteger();
  private final Profile profile;
  private final long endNanos;

  /** Runs a seed, adds the run to the totals, and prints what it has found. */
  interface Profile {
    void run(long seed, RunTotals totals);
  }

  Simulate(long first, Profile profile, double minutes) {
    this.nextSeed = new AtomicLong(first);
    this.profile = profile;
    this.endNanos = System.nanoTime() + (long) (minutes * MINUTE_NANOS);
  }

  /** A run of a profile that another module has, and what it has found. */
  public record Run(Report report, Optional<String> violation) {}

  /** Runs as the system properties say. */
  public static void main(String[] arguments) throws InterruptedException {
    searchWith(Simulate::profile);
  }

  /** Does the same with the runs of another module, whatever the setting {@code profile} is. */
  public static void search(LongFunction<Run> runs) throws InterruptedException {
    searchWith(
        name ->
            (seed, totals) -> {
              Run run = runs.apply(seed);
              totals.add(run.report, Map.of(), run.violation.isEmpty());
              run.violation.ifPresent(what -> report(seed, what));
            });
  }

  private static void searchWith(Function<String, Profile> profiles) throws InterruptedException {
    boolean isOneSeed = !setting("seed", "").isEmpty();
    double minutes = isOneSeed ? 0 : setting("minutes", "1", Values::decimal);
    String cores = String.valueOf(Runtime.getRuntime().availableProcessors());
    int threads = isOneSeed ? 1 : setting("threads", cores, it -> (int) Values.number(it, 1, 4096));
    String clock = String.valueOf(System.currentTimeMillis() / 1000 * 100_000);
    long first = setting(isOneSeed ? "seed" : "first", clock, Values::number);
    String name = setting("profile", "busy").strip().toLowerCase(Locale.ROOT).replace('_', '-');
    System.out.printf(
        "profile %s, %s minutes, %s threads, first seed %s%n", name, minutes, threads, first);
    Simulate simulate = new Simulate(first, profiles.apply(name), minutes);
    System.exit(simulate.run(threads) ? 0 : 1);
  }

  /** Returns a system property. A property that a build passes on may be present and empty. */
  private static String setting(String name, String otherwise) {
    String value = System.getProperty(name, "");
    return value.isEmpty() ? otherwise : value;
  }

  /** Returns a parsed system property, or ends the process if it is invalid. */
  private static <T> T setting(String name, String otherwise, Function<String, T> parser) {
    try {
      return parser.apply(setting(name, otherwise));
    } catch (IllegalArgumentException e) {
      System.err.println("-D" + name + ": " + e.getMessage());
      System.exit(64);
      throw e;
    }
  }

  private static Profile profile(String name) {
    if (name.equals("identity")) {
      return Simulate::runTwoClusters;
    }
    if (name.equals("service")) { // Maven would have chosen another program.
      System.err.println(
          "Maven needs this profile in lower case: mvn -Psimulate -Dprofile=service");
      System.exit(64);
    }
    if (name.equals("minority")) {
      return Simulate::runMinority;
    }
    LongFunction<Trial> trials = trials(name);
    return (seed, totals) -> {
      runTrial(seed, trials.apply(seed), totals);
      if (name.equals("busy") && seed % MINORITY_ONE_IN == 0) {
        runMinority(seed, totals);
      }
    };
  }

  private static LongFunction<Trial> trials(String name) {
    if (name.equals("sessions")) {
      return seed -> new SessionTrial(Suite.sessions(seed));
    }
    LongFunction<SeedLine> profile = Suite.PROFILES.get(name);
    if (profile == null) {
      String known = String.join(", ", new TreeSet<>(Suite.PROFILES.keySet()));
      System.err.println(
          "no profile '"
              + name
              + "'; there are "
              + known
              + ", sessions, identity, minority and service");
      System.exit(64);
    }
    return seed -> {
      Simulation<?, ?, ?> simulation = Suite.of(profile.apply(seed));
      return () -> simulation;
    };
  }

  /** Returns whether all runs have passed. */
  boolean run(int threads) throws InterruptedException {
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Thread worker = new Thread(this::work, "simulate-" + i);
      worker.start();
      workers.add(worker);
    }
    for (Thread worker : workers) {
      while (worker.isAlive()) {
        worker.join(PROGRESS_MILLIS);
        System.out.println(totals.progress());
      }
    }
    System.out.println(totals.coverage());
    return totals.findings() == 0 && finishedThreads.get() == threads;
  }

  private void work() {
    do {
      profile.run(nextSeed.getAndIncrement(), totals);
    } while (System.nanoTime() - endNanos < 0 && totals.findings() < MOST_FINDINGS);
    finishedThreads.incrementAndGet();
  }

  private static void runTwoClusters(long seed, RunTotals totals) {
    IdentitySearch.Outcome outcome = IdentitySearch.run(seed);
    totals.add(outcome.report(), Map.of(), outcome.failure().isEmpty());
    outcome.violation().ifPresent(what -> report(seed, what));
  }

  private static void runMinority(long seed, RunTotals totals) {
    MinoritySearch.Outcome outcome = MinoritySearch.run(seed);
    totals.add(outcome.report(), Map.of(), outcome.failure().isEmpty());
    outcome.violation().ifPresent(what -> report(seed, "-Dprofile=minority " + what));
  }

  private static void runTrial(long seed, Trial trial, RunTotals totals) {
    Simulation.RunResult outcome = trial.simulation().attempt();
    boolean isGood = outcome.finding().isEmpty() && trial.violation().isEmpty();
    totals.add(outcome.report(), trial.counts(), isGood);
    trial.violation().ifPresent(what -> report(seed, what));
    outcome.finding().ifPresent(found -> report(seed, trial, found));
  }

  private static void report(long seed, String what) {
    System.out.println("in the run of -Dfirst=" + seed + " " + what);
  }

  private static void report(long seed, Trial trial, Finding found) {
    if (!trial.isReproducible()) {
      report(seed, found.describe("    ", ""));
      return;
    }
    Finding smallest = trial.simulation().shrink(found);
    synchronized (Simulate.class) {
      System.out.println(found.describe(REPLAY, "'"));
      System.out.println("the smallest run found that fails in the same way:");
      System.out.println(smallest.describe(REPLAY, "'"));
      keep(
          found.line() + " ; " + found.failure().getMessage(),
          smallest.line() + " ; the same, reduced");
    }
  }

  /** Adds runs to the list that every build replays. */
  private static void keep(String... lines) {
    Path list = Path.of(setting("keep", Suite.REGRESSIONS));
    try {
      Files.write(list, List.of(lines), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      System.out.println("added to " + list + ":");
    } catch (IOException e) {
      System.out.println("could not be added to " + list + " (" + e + "), add by hand:");
    }
    List.of(lines).forEach(System.out::println);
  }

  /** The part of the replay command before the run. */
  static final String REPLAY =
      "    mvn -pl testing/paxos-testkit -am test -Dtest=ReplayTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dsim.run='";
}
