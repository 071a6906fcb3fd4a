package io.github.multipaxos.node.base;

/**
 * Why a node has stopped, or does not start.
 *
 * @param kind the cause, on which the code decides
 * @param reason the cause as text for operators, which no code reads
 */
public record Stop(Kind kind, String reason) {

  /** The causes that a host or the simulator tells apart. */
  public enum Kind {
    /** The node would found a second cluster (rules N13 and G1). */
    SECOND_CLUSTER,
    /** A peer has permanently rejected the node. */
    REJECTED,
    /** The configuration names another data directory of the node (rule N10). */
    OTHER_DIRECTORY,
    /** The log needs a level or a command version that the node lacks (rule M11). */
    TOO_OLD,
    OTHER
  }

  /** Returns a stop whose cause matters only to operators. */
  public static Stop other(String reason) {
    return new Stop(Kind.OTHER, reason);
  }

  /** Returns whether rule N13 has stopped the node. */
  public boolean isSecondCluster() {
    return kind == Kind.SECOND_CLUSTER;
  }
}
