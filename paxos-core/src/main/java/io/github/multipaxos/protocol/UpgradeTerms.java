package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Versions;

/**
 * This node's settings for rolling upgrades (rule M11).
 *
 * @param supported the newest feature level and command version that this node supports
 * @param delayTicks how long all members must have supported newer versions before the leader
 *     upgrades the cluster, in ticks; 0 disables automatic upgrades
 */
public record UpgradeTerms(Versions supported, long delayTicks) {

  /**
   * The settings of a node that supports only {@link Versions#FIRST} and never upgrades the
   * cluster.
   */
  public static final UpgradeTerms NONE = new UpgradeTerms(Versions.FIRST, 0);
}
