package io.github.multipaxos.node.base;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LevelRules;

/**
 * The levels at which a node serves (rules M11 and M12). Only a test gives a node others than
 * {@link #OWN}, to let it stand in for an earlier release.
 */
public record Levels(int lowest, int newest) {

  /** The levels of this release. */
  public static final Levels OWN = new Levels(LevelRules.SERVED, Versions.NEWEST_LEVEL);

  /** The levels of a release that also serves a cluster which was never upgraded. */
  public static final Levels ALL = new Levels(1, LevelRules.SERVED);

  /** Returns the levels of a release that ends with the given one. */
  public static Levels upTo(int newest) {
    return new Levels(Math.min(LevelRules.SERVED, newest), newest);
  }
}
