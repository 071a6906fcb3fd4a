package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.protocol.step.LevelRules.SERVED;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Stop;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The release that each node runs. Without {@link Fault#UPGRADE}, all run the newest. With it,
 * nodes are restarted with newer and older releases. In half of those runs, all nodes begin with a
 * release of a level that is no longer served, which leaves old data for the newest one to raise.
 */
final class Releases {

  /** The share of newest releases among those that are drawn, so that most runs reach them. */
  private static final double NEW = 0.7;

  /** The share of runs that begin below the lowest level that is served. */
  private static final double OLD_DATA = 0.5;

  private final Faults faults;
  private final Versions newest;
  private final Versions oldest;
  private final boolean hasOldData;
  private final int foundingCommands;
  private final RandomSource random;
  private final Coverage coverage;
  private final SortedMap<NodeId, Versions> running = new TreeMap<>();

  /**
   * Creates an instance without nodes.
   *
   * @param machine the state machine of the newest release
   */
  Releases(Faults faults, StateMachine<?, ?> machine, RandomSource random, Coverage coverage) {
    int commands = machine.innermost().oldestCommandVersion();
    this.newest =
        new Versions(Versions.NEWEST_LEVEL, Math.max(commands, machine.newestCommandVersion()));
    this.hasOldData = faults.has(Fault.UPGRADE) && random.chance(OLD_DATA);
    // The first level has no command versions.
    long level = hasOldData ? random.between(commands == 1 ? 1 : 2, SERVED - 1) : SERVED;
    this.oldest = new Versions((int) level, commands);
    this.foundingCommands = Math.max(commands, machine.innermost().foundingCommandVersion());
    this.coverage = coverage;
    this.faults = faults;
    this.random = random;
  }

  /** Returns what the node's release supports. */
  Versions of(NodeId node) {
    return running.computeIfAbsent(
        node, it -> hasOldData ? oldest : faults.has(Fault.UPGRADE) ? draw() : newest);
  }

  /** Returns whether the node's release is too old to stay in a cluster with the newest one. */
  boolean isOutdated(NodeId node) {
    return of(node).level() < SERVED;
  }

  /** Returns whether the newest release has met old data, and has yet to raise its level. */
  boolean isRaising(Versions used) {
    return hasOldData && used.level() < SERVED && running.containsValue(newest);
  }

  /** Returns the highest command version that a new cluster may take at once. */
  int foundingCommands() {
    return foundingCommands;
  }

  private Versions draw() {
    return random.chance(NEW)
        ? newest
        : Versions.supported(
            oldest.level(), (int) random.between(oldest.commands(), newest.commands()));
  }

  /** Installs another release, newer or older, for the next start of the node. */
  void replace(NodeId node) {
    running.put(node, draw());
  }

  /** Installs the newest release for the next start of the node. */
  void upgrade(NodeId node) {
    running.put(node, newest);
  }

  /**
   * Returns whether a node does not run because its release is too old for the cluster. Its
   * operator then installs the newest one. A transport does not tell in a type why a peer rejects
   * the node, so a rejection counts if the node lacks the versions that the cluster uses.
   */
  boolean isReplaced(NodeId node, Stop.Kind kind, Versions used) {
    boolean isTooOld =
        !of(node).equals(newest)
            && (kind == Stop.Kind.TOO_OLD
                || (kind == Stop.Kind.REJECTED && of(node).whyTooOld(node, used).isPresent()));
    if (isTooOld) {
      coverage.mark("older release refused");
      upgrade(node);
    }
    return isTooOld;
  }
}
