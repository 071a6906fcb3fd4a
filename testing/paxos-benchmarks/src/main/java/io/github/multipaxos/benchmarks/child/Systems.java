package io.github.multipaxos.benchmarks.child;

import io.github.multipaxos.benchmarks.limit.Limit;
import io.github.multipaxos.benchmarks.paxos.Paxos;
import io.github.multipaxos.benchmarks.paxos.PaxosBank;
import io.github.multipaxos.benchmarks.paxos.PaxosExec;
import io.github.multipaxos.benchmarks.paxos.PaxosFollower;
import io.github.multipaxos.benchmarks.paxos.PaxosMetrics;
import io.github.multipaxos.benchmarks.paxos.PaxosRecords;
import io.github.multipaxos.benchmarks.paxos.PaxosRemote;
import io.github.multipaxos.benchmarks.paxos.PaxosSpin;
import io.github.multipaxos.benchmarks.paxos.PaxosTables;
import io.github.multipaxos.benchmarks.paxos.PaxosTls;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The registry of the systems that this build can measure. */
public final class Systems {

  /** The reference system that the results of all others are compared with. */
  public static final String LIMIT = "limit";

  /** The systems with an adapter in {@code src/peers}, in alphabetical order. */
  static final List<String> PEERS =
      List.of(
          "aeron",
          "aeron-backoff",
          "aeron-bank",
          "jgroups",
          "jgroups-bank",
          "jraft",
          "jraft-segments",
          "ratis",
          "zookeeper",
          "zookeeper-remote");

  private Systems() {}

  /** Returns whether a system is another library. */
  public static boolean isPeer(String name) {
    return PEERS.contains(name);
  }

  /** Returns all systems by name: the built-in ones and those found by the service loader. */
  public static SortedMap<String, ReplicatedSystem> all() {
    SortedMap<String, ReplicatedSystem> systems = new TreeMap<>();
    for (ReplicatedSystem each :
        List.of(
            new Limit(),
            new Paxos(),
            new PaxosBank(),
            new PaxosExec(),
            new PaxosFollower(),
            new PaxosMetrics(),
            new PaxosTables(),
            new PaxosRecords(),
            new PaxosRemote(),
            new PaxosSpin(),
            new PaxosTls())) {
      systems.put(each.name(), each);
    }
    for (ReplicatedSystem each : ServiceLoader.load(ReplicatedSystem.class)) {
      systems.put(each.name(), each);
    }
    return systems;
  }

  /**
   * Returns the system with the given name.
   *
   * @throws IllegalArgumentException if this build has no such system
   */
  public static ReplicatedSystem named(String name) {
    SortedMap<String, ReplicatedSystem> all = all();
    ReplicatedSystem system = all.get(name);
    if (system == null) {
      throw new IllegalArgumentException(unknown(name, all.keySet()));
    }
    return system;
  }

  /** Returns the error message for an unknown system. */
  static String unknown(String name, Set<String> known) {
    String message =
        "unknown system '" + name + "'; this build supports " + String.join(", ", known);
    List<String> others = PEERS.stream().filter(each -> !known.contains(each)).toList();
    return others.isEmpty()
        ? message
        : message + "; a build with -Ppeers also supports " + String.join(", ", others);
  }
}
