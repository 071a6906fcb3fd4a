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

  /**
   * The newest feature level that this release supports. Level 2 added the application's command
   * version to the cluster configuration, level 3 the {@linkplain ClusterConfiguration#clusterId id
   * of the cluster}, level 4 {@linkplain #hasFlatBatches flat batches}, level 5 {@linkplain
   * #hasFileSnapshots snapshots with files}, level 6 {@linkplain #hasNames announced names}, level
   * 7 {@linkplain #hasStateChecks checks of the state}, level 8 {@linkplain #hasWideSessions wide
   * sessions}, level 9 {@linkplain #hasKinds the kind of state machine in snapshots}, {@linkplain
   * #hasOrderChecks checks of the order} and {@linkplain #hasAnyText any text in a state}, level 10
   * {@linkplain #hasErasures erasures in snapshots}, level 11 {@linkplain #hasBounds bounds}, level
   * 12 {@linkplain #hasReleaseChecks checks of releases}, level 13 {@linkplain #hasKeyRows one row
   * for an idempotency key}, and level 14 turns of timers and the separate comparison of each table
   * and command.
   */
  public static final int NEWEST_LEVEL = 14;

  /** The command version of a witness, which applies no commands and so supports every version. */
  public static final int ANY_COMMANDS = Integer.MAX_VALUE;

  /** The feature level and command version with which a new cluster starts. */
  public static final Versions FIRST = new Versions(1, 1);

  private static final int COMMANDS_LEVEL = 2;

  /** The level from which a cluster has an id. */
  static final int ID_LEVEL = 3;

  private static final int FLAT_LEVEL = 4;
  private static final int FILES_LEVEL = 5;
  private static final int NAMES_LEVEL = 6;
  private static final int STATE_LEVEL = 7;
  private static final int WIDE_LEVEL = 8;
  private static final int KIND_LEVEL = 9;
  private static final int ERASURE_LEVEL = 10;
  private static final int BOUNDS_LEVEL = 11;
  private static final int RELEASES_LEVEL = 12;
  private static final int KEY_ROWS_LEVEL = 13;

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

  /**
   * Returns whether a cluster that uses these versions sends, stores and hashes commands in their
   * {@linkplain CommandList flat form}.
   */
  public boolean hasFlatBatches() {
    return level >= FLAT_LEVEL;
  }

  /**
   * Returns whether every member of a cluster that uses these versions can read a snapshot that has
   * the files of a state machine.
   */
  public boolean hasFileSnapshots() {
    return level >= FILES_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions announce the names that their
   * codecs know.
   */
  public boolean hasNames() {
    return level >= NAMES_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions compare their states part by
   * part, announce the names in their states too, and can read a snapshot that has nulls.
   */
  public boolean hasStateChecks() {
    return level >= STATE_LEVEL;
  }

  /**
   * Returns whether every member of a cluster that uses these versions can read the wide requests
   * of sessions.
   */
  public boolean hasWideSessions() {
    return level >= WIDE_LEVEL;
  }

  /**
   * Returns whether the snapshots of a cluster that uses these versions say which kind of state
   * machine has written them.
   */
  public boolean hasKinds() {
    return level >= KIND_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions compare the order of the maps
   * and sets in their states.
   */
  public boolean hasOrderChecks() {
    return level >= KIND_LEVEL;
  }

  /**
   * Returns whether every member of a cluster that uses these versions can read a snapshot in which
   * a text has half of a surrogate pair.
   */
  public boolean hasAnyText() {
    return level >= KIND_LEVEL;
  }

  /**
   * Returns whether a node with these versions can erase, or whether the snapshots of a cluster
   * that uses them record who has yet to.
   */
  public boolean hasErasures() {
    return level >= ERASURE_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions log that a state is full or
   * disputed, and make each timer of a table advance.
   */
  public boolean hasBounds() {
    return level >= BOUNDS_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions compare the keys of their
   * tables across releases, and refuse a release that would drop the rows of a table.
   */
  public boolean hasReleaseChecks() {
    return level >= RELEASES_LEVEL;
  }

  /**
   * Returns whether the members of a cluster that uses these versions store one row for an
   * idempotency key, and none if its command is refused with a pause for a retry.
   */
  public boolean hasKeyRows() {
    return level >= KEY_ROWS_LEVEL;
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
