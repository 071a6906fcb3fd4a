package io.github.multipaxos.model;

import java.util.Optional;

/**
 * The two version numbers that control rolling upgrades: the library's feature level and the
 * application's command version. An instance holds either the newest versions that a node supports,
 * or the versions that are active in the cluster. A cluster uses only versions that all its members
 * support, and never goes back to earlier ones. The {@link ClusterConfiguration} contains the
 * versions in use, so they are the same on every node at the same slot.
 *
 * @param level the feature level of the library, starting at 1. New kinds of decrees, records and
 *     snapshots are written only once the cluster has reached the level that introduced them
 * @param commands the version of the application's commands, starting at 1; {@link #ANY_COMMANDS}
 *     on a node that has no state machine
 */
public record Versions(int level, int commands) {

  /** The newest feature level that this release supports. */
  public static final int NEWEST_LEVEL = 15;

  /** The command version of a witness, which applies no commands and so supports every version. */
  public static final int ANY_COMMANDS = Integer.MAX_VALUE;

  /** The versions of the first slots of a log, before the cluster is upgraded to serve. */
  public static final Versions FIRST = new Versions(1, 1);

  private static final int COMMANDS_LEVEL = 2;

  /**
   * Checks that both versions are at least 1, and that the command version is 1 at feature level 1,
   * which predates command versions.
   */
  public Versions {
    if (level < 1 || commands < 1) {
      throw new IllegalArgumentException(
          "versions begin with 1, but the level is "
              + level
              + " and the command version "
              + commands);
    }
    if (level < COMMANDS_LEVEL && commands > 1) {
      throw new IllegalArgumentException("level " + level + " has only command version 1");
    }
  }

  /**
   * Returns the versions that a node supports. Feature level 1 predates command versions, so {@code
   * commands} is treated as 1 at that level.
   */
  public static Versions supported(int level, int commands) {
    return new Versions(level, level < COMMANDS_LEVEL ? 1 : commands);
  }

  /**
   * Returns whether a node that supports these versions can be a member of a cluster that uses the
   * given versions.
   */
  public boolean supports(Versions used) {
    return level >= used.level && commands >= used.commands;
  }

  /** Returns the newest versions that both this and {@code other} support. */
  public Versions common(Versions other) {
    return new Versions(Math.min(level, other.level), Math.min(commands, other.commands));
  }

  /**
   * Returns an error message with advice for the operator if a node with these versions does not
   * support the cluster's active versions; otherwise returns empty.
   *
   * @param node the node
   * @param used the cluster's active versions
   */
  public Optional<String> whyTooOld(NodeId node, Versions used) {
    if (level < used.level) {
      return Optional.of(
          "the release of node "
              + node
              + " supports level "
              + level
              + ", but the cluster has been upgraded to level "
              + used.level
              + "; start the node with the release that the other members run");
    }
    return commands >= used.commands
        ? Optional.empty()
        : Optional.of(
            "the state machine of node "
                + node
                + " supports command version "
                + commands
                + ", but the cluster has been upgraded to version "
                + used.commands
                + "; start the node with the release of the application that the other members"
                + " run");
  }

  /** Returns both versions, as {@code LEVEL/COMMANDS}, for log lines. */
  @Override
  public String toString() {
    return level + "/" + (commands == ANY_COMMANDS ? "any" : commands);
  }
}
