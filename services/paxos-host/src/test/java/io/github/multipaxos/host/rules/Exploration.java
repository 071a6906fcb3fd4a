package io.github.multipaxos.host.rules;

import static io.github.multipaxos.host.rules.World.EARLIER;
import static io.github.multipaxos.host.rules.World.HOSTS;

import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.World.OfHistory;
import io.github.multipaxos.host.rules.World.OfHost;
import io.github.multipaxos.host.rules.World.OfSeat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Visits every {@link World} that the {@link Steps} and a few faults can reach. No step may be a
 * violation, every world must be able to come to rest without further faults, and each world at
 * rest must be as good as its volumes allow.
 */
final class Exploration {

  /** How many faults of each kind may still happen. */
  record Faults(int crashes, int losses, int resizes) {

    private int number() {
      return crashes * 4 + losses * 2 + resizes;
    }

    /** Returns the bits of these and all fewer faults, which can reach nothing new after these. */
    private int covered() {
      int bits = 0;
      for (int number = 0; number <= number(); number++) {
        bits |= (number & 3 & ~number()) == 0 ? 1 << number : 0;
      }
      return bits;
    }
  }

  private static final class Node {
    final String key;
    final int number;
    final Node parent;
    final String step;
    Node[] successors;
    int coveredFaults;

    Node(String key, int number, Node parent, String step) {
      this.key = key;
      this.number = number;
      this.parent = parent;
      this.step = step;
    }
  }

  private record Visit(Node node, Faults left) {}

  private final boolean isFleet;
  private final Steps steps;
  private final Map<String, Node> nodes = new HashMap<>();
  private final Deque<Visit> due = new ArrayDeque<>();
  private final Deque<Visit> afterFault = new ArrayDeque<>();
  private final Set<String> seen = new HashSet<>();

  /**
   * Begins with hosts that do not run yet.
   *
   * @param stale the hosts, as bits, that have the volumes of an earlier cluster of all three
   */
  Exploration(boolean isFleet, int size, int stale, Faults faults) {
    this(
        isFleet,
        withStale(size, stale),
        "the size is " + size + ", and the hosts " + World.hostsIn(stale) + " are stale",
        faults);
  }

  private Exploration(boolean isFleet, World world, String name, Faults faults) {
    this.isFleet = isFleet;
    this.steps = new Steps(isFleet);
    due.add(new Visit(nodeOf(world, null, name), faults));
  }

  /** Begins after a recovery on each of the first hosts. The others have empty volumes. */
  static Exploration afterRecoveries(boolean isFleet, int survivors, Faults faults) {
    World world = new World();
    world.setSize(HOSTS.size());
    for (int host : World.upTo(survivors)) {
      int history = host;
      world.set(history, host, OfSeat.VOTER, World.PRESENT);
      world.set(history, host, OfSeat.VOTER_GENERATION, 1);
      world.set(history, OfHistory.FIRST, World.bitOf(host));
      world.set(history, OfHistory.LAST_GENERATION, 1);
      world.set(history, OfHistory.LAST_HOST, host);
      world.set(host, OfHost.CONTENT, World.STATE);
      world.set(host, OfHost.GENERATION, 1);
      world.set(host, OfHost.HISTORY, history);
      world.set(host, OfHost.FIRST, World.bitOf(host));
      world.set(host, OfHost.IS_ADMITTED, 1);
    }
    return new Exploration(isFleet, world, survivors + " survivors are recovered", faults);
  }

  private static World withStale(int size, int stale) {
    World world = new World();
    world.setSize(size);
    for (int host : stale == 0 ? List.<Integer>of() : HOSTS) {
      boolean isKept = (stale & World.bitOf(host)) != 0;
      world.set(EARLIER, host, OfSeat.VOTER, isKept ? World.PRESENT : World.LOST);
      world.set(EARLIER, OfHistory.FIRST, 0b111);
      world.set(EARLIER, OfHistory.LAST_HOST, host);
      world.set(EARLIER, OfHistory.HAS_LED, 1);
    }
    for (int host : World.hostsIn(stale)) {
      world.set(host, OfHost.CONTENT, World.STATE);
      world.set(host, OfHost.HISTORY, EARLIER);
      world.set(host, OfHost.FIRST, 0b111);
      world.set(host, OfHost.IS_ADMITTED, 1);
      world.set(host, OfHost.HAS_NOTE, 1);
      HOSTS.stream()
          .filter(it -> it != host)
          .forEach(it -> world.setMet(host, it, world.get(EARLIER, it, OfSeat.VOTER)));
    }
    return world;
  }

  private Node nodeOf(World world, Node parent, String step) {
    return nodes.computeIfAbsent(
        world.key(), it -> new Node(it, nodes.size(), parent, step.intern()));
  }

  int worlds() {
    return nodes.size();
  }

  /** Returns the states of hosts and the kinds of rest that have occurred. */
  Set<String> seen() {
    return seen;
  }

  /** Throws an {@link AssertionError} with the steps that lead to a defect. */
  Exploration run() {
    while (!due.isEmpty() || !afterFault.isEmpty()) {
      Visit visit = due.isEmpty() ? afterFault.remove() : due.remove();
      Node node = visit.node();
      if ((node.coveredFaults >> visit.left().number() & 1) == 0) {
        node.coveredFaults |= visit.left().covered();
        expand(node);
        for (Node next : node.successors) {
          if ((next.coveredFaults >> visit.left().number() & 1) == 0) {
            due.add(new Visit(next, visit.left()));
          }
        }
        addFaults(node, visit.left());
      }
    }
    requireRest();
    return this;
  }

  private void expand(Node node) {
    if (node.successors != null) {
      return;
    }
    World world = new World(node.key);
    List<Node> successors = new ArrayList<>();
    try {
      steps.forEach(world, (name, after) -> successors.add(nodeOf(after, node, name)));
      successors.removeIf(node::equals);
      check(world);
      if (successors.isEmpty()) {
        seen.add(judgeRest(world));
      }
    } catch (Steps.Violation e) {
      throw defect(node, e.getMessage());
    }
    node.successors = successors.toArray(Node[]::new);
  }

  private void addFaults(Node node, Faults left) {
    World world = new World(node.key);
    for (int host : HOSTS) {
      if (left.crashes() > 0 && world.isUp(host)) {
        Faults then = new Faults(left.crashes() - 1, left.losses(), left.resizes());
        addFault(node, "CRASH of " + host, then, it -> it.stop(host));
      }
      if (left.losses() > 0) {
        Faults then = new Faults(left.crashes(), left.losses() - 1, left.resizes());
        addFault(node, "LOST VOLUME of " + host, then, it -> lose(it, host));
      }
      if (left.resizes() > 0 && host != world.size()) {
        Faults then = new Faults(left.crashes(), left.losses(), left.resizes() - 1);
        addFault(node, "NEW SIZE " + host, then, it -> it.setSize(host));
      }
    }
  }

  private void addFault(Node node, String name, Faults left, Consumer<World> fault) {
    World after = new World(node.key);
    fault.accept(after);
    steps.deposeLeadersWithoutAQuorum(after);
    Node next = nodeOf(after, node, name);
    if ((next.coveredFaults >> left.number() & 1) == 0) {
      afterFault.add(new Visit(next, left));
    }
  }

  private static void lose(World world, int host) {
    world.stop(host);
    world.removeLog(host, World.LOST);
    world.set(host, OfHost.HAS_NOTE, 0);
    world.set(host, OfHost.IS_ELSEWHERE, 0);
  }

  private boolean isReady(World world, int host) {
    return world.isUp(host)
        && steps.stateOf(world, host) instanceof GroupState.Member
        && world.leaderOf(host) != 0;
  }

  private void check(World world) {
    if (HOSTS.stream().filter(it -> isReady(world, it) && Views.isRestored(world, it)).count()
        > 1) {
      throw new Steps.Violation("two recovered survivors serve at once");
    }
    for (int host : HOSTS) {
      if (world.isUp(host)) {
        seen.add(steps.stateOf(world, host).getClass().getSimpleName());
      }
      if (isReady(world, host) && !world.isVoter(world.get(host, OfHost.HISTORY), host)) {
        throw new Steps.Violation("host " + host + " is ready before it votes");
      }
    }
  }

  /** Returns what kind of rest this is, or throws if the volumes would allow a better one. */
  private String judgeRest(World world) {
    int[] led =
        IntStream.of(world.histories())
            .filter(it -> world.get(it, OfHistory.LEADER) != 0)
            .toArray();
    List<Integer> hosts = World.upTo(world.size());
    if (led.length > 1) {
      require(
          hosts.stream()
              .allMatch(
                  it -> world.leaderOf(it) == 0 || steps.stateOf(world, it) instanceof Divided),
          "two histories have leaders, and a host does not refuse clients");
      return "two histories refuse";
    } else if (led.length == 0) {
      require(
          IntStream.of(world.histories()).anyMatch(it -> hasLostItsMajority(world, it)),
          "no history has a leader, although none has lost its majority");
      return "waits for a lost majority";
    }
    boolean isWhole = true;
    for (int host : hosts) {
      boolean isStale =
          world.get(host, OfHost.CONTENT) == World.STATE
              && world.get(host, OfHost.HISTORY) != led[0];
      // Without a fleet, only an operator adds or replaces a host.
      boolean needsOperator = isStale || (!isFleet && !world.isVoter(led[0], host));
      require(needsOperator || isReady(world, host), "host " + host + " does not become ready");
      isWhole &= !needsOperator;
    }
    return isWhole ? "whole" : "serves without a host";
  }

  /** A directory that a host has discarded, or has not let vote, is no excuse. */
  private static boolean hasLostItsMajority(World world, int history) {
    List<Integer> voters =
        HOSTS.stream().filter(it -> world.get(history, it, OfSeat.VOTER) != World.UNKNOWN).toList();
    long left =
        voters.stream()
            .filter(it -> it <= world.size() && world.get(history, it, OfSeat.VOTER) != World.LOST)
            .count();
    return 2 * left <= voters.size();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Steps.Violation("at rest, " + otherwise);
    }
  }

  /** Finds worlds from which the hosts can only go round in circles. */
  private void requireRest() {
    Node[] all = new Node[nodes.size()];
    nodes.values().forEach(it -> all[it.number] = it);
    BitSet rests = new BitSet();
    for (int before = -1; before != rests.cardinality(); ) {
      before = rests.cardinality();
      for (int at = all.length - 1; at >= 0; at = rests.previousClearBit(at - 1)) {
        boolean canRest = all[at].successors.length == 0;
        for (Node next : all[at].successors) {
          canRest |= rests.get(next.number);
        }
        rests.set(at, canRest);
      }
    }
    if (rests.cardinality() < all.length) {
      throw defect(all[rests.nextClearBit(0)], "the hosts never come to rest");
    }
  }

  private AssertionError defect(Node node, String what) {
    Deque<String> lines = new ArrayDeque<>();
    for (Node at = node; at != null; at = at.parent) {
      World world = new World(at.key);
      List<String> states =
          HOSTS.stream()
              .map(it -> world.isUp(it) ? steps.stateOf(world, it).getClass().getSimpleName() : "-")
              .toList();
      lines.addFirst("%-28s %s".formatted(at.step, states));
    }
    return new AssertionError(what + ", after\n" + String.join("\n", lines));
  }
}
