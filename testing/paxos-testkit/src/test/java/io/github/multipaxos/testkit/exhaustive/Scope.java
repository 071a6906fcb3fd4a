package io.github.multipaxos.testkit.exhaustive;

/**
 * The limits of an exploration.
 *
 * @param nodes the number of nodes, 1 to 5
 * @param campaigns the maximum number of campaigns of all nodes together, not counting the one with
 *     which the successor begins an epoch
 * @param commands the maximum number of proposed commands, each proposed by a leader
 * @param crashes the maximum number of crashes of all nodes together
 * @param syncsApart whether a sync is a step of its own, so that a crash may precede it; otherwise
 *     every write is durable at once
 * @param maxStates the number of states after which the exploration stops
 * @param reconfigures whether a leader may be asked, once, to remove the node with the highest id
 */
public record Scope(
    int nodes,
    int campaigns,
    int commands,
    int crashes,
    boolean syncsApart,
    int maxStates,
    boolean reconfigures) {

  /** Creates a scope in which the members do not change. */
  public Scope(
      int nodes, int campaigns, int commands, int crashes, boolean syncsApart, int maxStates) {
    this(nodes, campaigns, commands, crashes, syncsApart, maxStates, false);
  }

  /** Checks the bounds. */
  public Scope {
    require(nodes >= 1 && nodes <= 5, "nodes must be 1 to 5, was " + nodes);
    require(campaigns >= 0 && campaigns <= 15, "campaigns must be 0 to 15, was " + campaigns);
    require(commands >= 0 && commands <= 15, "commands must be 0 to 15, was " + commands);
    require(crashes >= 0 && crashes <= 15, "crashes must be 0 to 15, was " + crashes);
    require(maxStates >= 1, "maxStates must be positive, was " + maxStates);
    require(!reconfigures || nodes >= 2, "removing a node needs at least 2 nodes, was " + nodes);
  }

  /** Returns this scope with one membership change. */
  public Scope withStopSign() {
    return new Scope(nodes, campaigns, commands, crashes, syncsApart, maxStates, true);
  }

  private static void require(boolean holds, String sentence) {
    if (!holds) {
      throw new IllegalArgumentException(sentence);
    }
  }
}
