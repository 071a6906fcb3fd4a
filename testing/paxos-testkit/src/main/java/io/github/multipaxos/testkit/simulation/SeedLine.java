package io.github.multipaxos.testkit.simulation;

import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * A run as one line of text, for messages and lists of runs: {@code seed=42 nodes=0 millis=60000
 * clients=2 think=200 tier=model without=loss,crash}. Omitted parts have the values of {@link #of}.
 * {@code nodes=0} lets the seed choose the number of nodes.
 *
 * @param seed the seed
 * @param nodes the number of nodes, or 0
 * @param millis how long faults are injected, in virtual milliseconds
 * @param clients the number of clients per node
 * @param think how many milliseconds a client waits between two operations, on average
 * @param tier what the nodes run on
 * @param without the excluded faults, whatever the seed draws
 */
public record SeedLine(
    long seed, int nodes, long millis, int clients, long think, Tier tier, Set<Fault> without) {

  private static final int NODES_LIMIT = 60;

  /** Checks the bounds. */
  public SeedLine {
    without = Set.copyOf(without);
    require(nodes >= 0 && nodes <= NODES_LIMIT, "nodes", "0 to " + NODES_LIMIT, nodes);
    require(millis > 0, "millis", "positive", millis);
    require(clients >= 0, "clients", "0 or more", clients);
    require(think > 0, "think", "positive", think);
  }

  private static void require(boolean holds, String name, String must, long was) {
    if (!holds) {
      throw new IllegalArgumentException(name + " must be " + must + ", was " + was);
    }
  }

  /**
   * Returns the run of a seed: a minute of faults, and about ten operations per second on each
   * node.
   */
  public static SeedLine of(long seed) {
    return new SeedLine(seed, 0, 60_000, 2, 200, Tier.MODEL, Set.of());
  }

  /**
   * Parses a line. Text after {@code ;} is a comment.
   *
   * @throws IllegalArgumentException if a part cannot be parsed; the message names it
   */
  public static SeedLine parse(String line) {
    Map<String, String> parts = new LinkedHashMap<>();
    String text = line.replaceFirst(";.*", "").strip();
    for (String part : text.split("\\s+")) {
      String[] pair = part.split("=", 2);
      if (pair.length < 2 || parts.put(pair[0], pair[1]) != null) {
        throw unreadable(part, line);
      }
    }
    SeedLine read = of(number(parts.remove("seed"), "seed", line));
    for (Map.Entry<String, String> part : parts.entrySet()) {
      read = read.with(part.getKey(), part.getValue(), line);
    }
    return read;
  }

  private SeedLine with(String name, String value, String line) {
    return switch (name) {
      case "nodes" ->
          new SeedLine(
              seed, (int) number(value, name, line), millis, clients, think, tier, without);
      case "millis" ->
          new SeedLine(seed, nodes, number(value, name, line), clients, think, tier, without);
      case "clients" ->
          new SeedLine(seed, nodes, millis, (int) number(value, name, line), think, tier, without);
      case "think" ->
          new SeedLine(seed, nodes, millis, clients, number(value, name, line), tier, without);
      case "tier" ->
          new SeedLine(
              seed, nodes, millis, clients, think, constant(Tier.class, value, line), without);
      case "without" ->
          new SeedLine(seed, nodes, millis, clients, think, tier, faults(value, line));
      default -> throw unreadable(name + "=" + value, line);
    };
  }

  private static Set<Fault> faults(String value, String line) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (String name : value.split(",")) {
      faults.add(constant(Fault.class, name, line));
    }
    return faults;
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String name, String line) {
    try {
      return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw unreadable(name, line);
    }
  }

  private static long number(String value, String name, String line) {
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw unreadable(name + "=" + value, line);
    }
  }

  private static IllegalArgumentException unreadable(String part, String line) {
    return new IllegalArgumentException(
        "cannot read '"
            + part
            + "' in '"
            + line
            + "'; a run is written like: "
            + of(42).withWithout(EnumSet.of(Fault.LOSS, Fault.CRASH)));
  }

  /** Returns this run with another seed. */
  public SeedLine withSeed(long other) {
    return new SeedLine(other, nodes, millis, clients, think, tier, without);
  }

  /** Returns this run with another number of nodes; 0 lets the seed choose. */
  public SeedLine withNodes(int count) {
    return new SeedLine(seed, count, millis, clients, think, tier, without);
  }

  /** Returns this run with faults for another duration. */
  public SeedLine withDuration(Duration duration) {
    return new SeedLine(
        seed, nodes, Math.max(1, duration.toMillis()), clients, think, tier, without);
  }

  /**
   * Returns this run with {@code perNode} clients per node, each of which waits {@code thinkTime}
   * on average between two operations.
   */
  public SeedLine withClients(int perNode, Duration thinkTime) {
    return new SeedLine(seed, nodes, millis, perNode, thinkTime.toMillis(), tier, without);
  }

  /** Returns this run on another tier. */
  public SeedLine withTier(Tier other) {
    return new SeedLine(seed, nodes, millis, clients, think, other, without);
  }

  /** Returns this run with exactly these kinds of fault excluded. */
  public SeedLine withWithout(Set<Fault> kinds) {
    return new SeedLine(seed, nodes, millis, clients, think, tier, kinds);
  }

  /** Returns the complete line, so that later changes of the defaults do not change its meaning. */
  @Override
  public String toString() {
    StringJoiner line = new StringJoiner(" ");
    line.add("seed=" + seed).add("nodes=" + nodes).add("millis=" + millis);
    line.add("clients=" + clients).add("think=" + think);
    line.add("tier=" + tier.name().toLowerCase(Locale.ROOT));
    if (!without.isEmpty()) {
      StringJoiner names = new StringJoiner(",");
      for (Fault fault : Fault.values()) { // in the order of declaration: that of the set may vary
        if (without.contains(fault)) {
          names.add(fault.name().toLowerCase(Locale.ROOT));
        }
      }
      line.add("without=" + names);
    }
    return line.toString();
  }
}
