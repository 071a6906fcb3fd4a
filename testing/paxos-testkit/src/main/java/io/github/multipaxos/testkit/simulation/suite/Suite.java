package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.testkit.check.KeyValue.Input;
import io.github.multipaxos.testkit.check.KeyValue.Output;
import io.github.multipaxos.testkit.simulation.Fault;
import io.github.multipaxos.testkit.simulation.Faults;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.SeedLine;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** The simulations with which this library is tested. */
public final class Suite {

  /** The resource that lists the runs that once failed. */
  public static final String REGRESSIONS = "regressions.txt";

  /** The profiles whose runs a {@link SeedLine} describes, by name. */
  public static final Map<String, LongFunction<SeedLine>> PROFILES =
      Map.ofEntries(
          Map.entry("busy", Suite::busy),
          Map.entry("members", Suite::members),
          Map.entry("stop-signs", Suite::stopSigns),
          Map.entry("old-data", Suite::oldData),
          Map.entry("empty-mounts", Suite::emptyMounts),
          Map.entry("elections", Suite::elections),
          Map.entry("crashes", Suite::crashes),
          Map.entry("mixed", Suite::mixed),
          Map.entry("storm", Suite::storm),
          Map.entry("full", Suite::full),
          Map.entry("leases", Suite::leases));

  private Suite() {}

  /** Returns the simulation of a small key-value store for that run. */
  public static Simulation<?, Input, Output> of(SeedLine line) {
    return Simulation.of(line.nodes(), KeyValueMachine::new)
        .commands(KeyValueMachine.codec(), KeyValueMachine::draw)
        .reads(KeyValueMachine::drawRead, KeyValueMachine::peek)
        .digest(KeyValueMachine::digest)
        .like(line);
  }

  /**
   * Returns the run of a seed in the busy profile: five nodes, fifty operations a second, two
   * minutes of faults.
   */
  public static SeedLine busy(long seed) {
    return SeedLine.of(seed)
        .withNodes(5)
        .withClients(2, Duration.ofMillis(200))
        .withDuration(Duration.ofMinutes(2));
  }

  /** Returns a run of the busy profile in which the members change; another one for each number. */
  public static SeedLine members(long number) {
    // About every second seed draws that fault.
    return busy(seedFrom(number * 100, faults -> faults.has(Fault.MEMBERSHIP_CHANGE)));
  }

  /**
   * Returns a run in which the members change often, and leaders fail around most stop signs;
   * another one for each number. There are few other faults, so that many changes complete.
   */
  public static SeedLine stopSigns(long number) {
    long seed =
        seedFrom(
            number * 1000, // about one seed in 60 draws these degrees
            faults ->
                faults.degree(Fault.MEMBERSHIP_CHANGE) > 0.5
                    && faults.degree(Fault.INTERRUPTED_CHANGE) > 0.5);
    return SeedLine.of(seed)
        .withNodes(number % 2 == 0 ? 3 : 5)
        .withClients(2, Duration.ofMillis(200))
        .withDuration(Duration.ofSeconds(40))
        .withWithout(
            allBut(Fault.MEMBERSHIP_CHANGE, Fault.INTERRUPTED_CHANGE, Fault.DELAY, Fault.UPGRADE));
  }

  /**
   * Returns a run in which releases change, and members crash, links break and leaders fail around
   * the upgrade; another one for each number. Half of these runs begin with old data.
   */
  public static SeedLine oldData(long number) {
    long seed =
        seedFrom(
            number * 10_000,
            faults ->
                faults.degree(Fault.UPGRADE) > 0.3
                    && faults.degree(Fault.INTERRUPTED_CHANGE) > 0.5
                    && faults.has(Fault.CRASH)
                    && faults.has(Fault.PARTITION));
    return (number % 3 == 0 ? full(seed) : storm(seed))
        .withNodes(number % 2 == 0 ? 3 : 5)
        .withDuration(Duration.ofSeconds(30));
  }

  /**
   * Returns a run in which the members change often, and voters are started on empty mount points;
   * another one for each number.
   */
  public static SeedLine emptyMounts(long number) {
    Predicate<Faults> areSuitable =
        faults ->
            faults.degree(Fault.MEMBERSHIP_CHANGE) > 0.5
                && faults.degree(Fault.LOST_DIRECTORY) > 0.5;
    long seed = seedFrom(number * 1000, areSuitable);
    while (seed % 2 != 0) { // with an odd seed, directories are lost permanently
      seed = seedFrom(seed + 1, areSuitable);
    }
    return full(seed)
        .withNodes(3)
        .withDuration(Duration.ofSeconds(40))
        .withWithout(
            allBut(Fault.MEMBERSHIP_CHANGE, Fault.LOST_DIRECTORY, Fault.DELAY, Fault.CRASH));
  }

  /**
   * Returns a short run of five nodes in which leaders are deposed at the worst moments; another
   * one for each number.
   */
  public static SeedLine elections(long number) {
    long seed =
        seedFrom(
            number * 1000,
            faults ->
                faults.degree(Fault.COMPETING_CANDIDATE) > 0.5
                    && faults.has(Fault.LOG_ROT)
                    && faults.degree(Fault.CLOCK_RATE) > 0.5); // too wrong for leases
    return SeedLine.of(seed)
        .withNodes(5)
        .withClients(2, Duration.ofMillis(150))
        .withDuration(Duration.ofSeconds(20))
        .withWithout(
            allBut(Fault.COMPETING_CANDIDATE, Fault.LOG_ROT, Fault.DELAY, Fault.CLOCK_RATE));
  }

  /**
   * Returns a short run in which nodes fall behind, and crash while they catch up; another one for
   * each number.
   */
  public static SeedLine crashes(long number) {
    long seed =
        seedFrom(
            number * 1000,
            faults ->
                Math.abs(faults.degree(Fault.CRASH) - 0.25) < 0.05 // the cluster makes progress
                    && faults.has(Fault.LOSS)
                    && faults.degree(Fault.LOSS) < 0.1);
    return storm(seed)
        .withNodes(3)
        .withDuration(Duration.ofSeconds(20))
        .withWithout(allBut(Fault.CRASH, Fault.LOSS));
  }

  /** Returns the lowest seed, from {@code first} on, that draws suitable faults. */
  private static long seedFrom(long first, Predicate<Faults> areSuitable) {
    long seed = first;
    while (!areSuitable.test(Faults.swarm(new RandomSource(seed).fork()))) {
      seed++;
    }
    return seed;
  }

  private static Set<Fault> allBut(Fault first, Fault... others) {
    return EnumSet.complementOf(EnumSet.of(first, others));
  }

  /** Returns the run of a seed in the mixed profile: the seed determines everything. */
  public static SeedLine mixed(long seed) {
    long millis = 20_000 + Math.floorMod(seed * 7919, 100_000);
    long think = List.of(50L, 200L, 200L, 1000L, 10_000L).get((int) Math.floorMod(seed, 5L));
    return SeedLine.of(seed)
        .withClients(2, Duration.ofMillis(think))
        .withDuration(Duration.ofMillis(millis));
  }

  /** Returns a short run of a seed with many operations. */
  public static SeedLine storm(long seed) {
    return SeedLine.of(seed)
        .withClients(3, Duration.ofMillis(60))
        .withDuration(Duration.ofSeconds(12));
  }

  /**
   * Returns a short run with only those faults that endanger leases: leaders that are cut off or
   * transfer leadership, nodes that restart at the wrong moment, late messages and wrong clocks.
   * Another one for each number.
   */
  public static SeedLine leases(long number) {
    long seed =
        seedFrom(
            number * 1000,
            faults ->
                faults.degree(Fault.COMPETING_CANDIDATE) > 0.5
                    && faults.degree(Fault.CLOCK_RATE) <= 0.5); // right enough for leases
    Set<Fault> without =
        allBut(Fault.COMPETING_CANDIDATE, Fault.LEADERSHIP_TRANSFER, Fault.DELAY, Fault.CLOCK_RATE);
    return SeedLine.of(seed)
        .withNodes(number % 2 == 0 ? 3 : 5)
        .withClients(2, Duration.ofMillis(100))
        .withDuration(Duration.ofSeconds(30))
        .withWithout(without);
  }

  /**
   * Returns a short simulation of a seed in which nodes are restarted one after the other under
   * load, and have to catch up from logs that often cannot be read. There are no other faults.
   */
  public static Simulation<?, Input, Output> lagging(long seed) {
    SeedLine line =
        SeedLine.of(seed)
            .withNodes(3)
            .withClients(3, Duration.ofMillis(20))
            .withDuration(Duration.ofSeconds(15));
    return of(line)
        .faults(Faults.none().with(Fault.ROLLING_RESTART, 1).with(Fault.READ_SHORTAGE, 1));
  }

  /**
   * Returns a short simulation of a seed in which leaders crash while slow links carry large
   * commands, so that promises have many pages, which take long to arrive.
   */
  public static Simulation<?, Input, Output> slowLinks(long seed) {
    return of(storm(seed).withNodes(3).withClients(12, Duration.ofMillis(60)))
        .faults(
            Faults.none()
                .with(Fault.CRASH, 0.3)
                .with(Fault.DELAY, 1)
                .with(Fault.BANDWIDTH, 0.7)
                .with(Fault.LARGE_DATA, 1));
  }

  /** Returns the run of a seed whose clients have sessions: {@link SessionTrial}. */
  static SeedLine sessions(long seed) {
    return SeedLine.of(seed)
        .withClients(2, Duration.ofMillis(150))
        .withDuration(Duration.ofSeconds(40));
  }

  /** Returns a short run of a seed on the tier {@link Tier#FULL}. */
  public static SeedLine full(long seed) {
    return SeedLine.of(seed).withTier(Tier.FULL).withDuration(Duration.ofSeconds(20));
  }

  /** Returns the runs that once failed, one per line, each with a short reason. */
  public static List<String> regressions() {
    try (InputStream in = Suite.class.getResourceAsStream(REGRESSIONS);
        BufferedReader reader =
            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      return reader.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + REGRESSIONS, e);
    }
  }
}
