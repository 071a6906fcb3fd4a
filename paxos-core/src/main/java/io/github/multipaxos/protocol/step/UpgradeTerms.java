package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.Versions;

/**
 * This node's settings for rolling upgrades (rules M11 and M12).
 *
 * @param supported the newest feature level and command version that this node supports
 * @param delayTicks how long all members must have supported newer versions before the leader
 *     upgrades the cluster, in ticks; 0 disables automatic upgrades
 * @param isImmediateWhenNew whether a cluster without any command takes more than the {@linkplain
 *     #lowestServed lowest level} without the delay
 * @param foundingCommands the newest command version that such a cluster takes with its level
 * @param redialTicks how long a founder that runs may take to connect, and how long a new one
 *     listens (rule N13)
 * @param isAlwaysImmediate whether the node, which has no peers, upgrades the cluster at every
 *     start before it serves (rule RL12)
 * @param lowestLevel the level below which the node serves no caller
 */
public record UpgradeTerms(
    Versions supported,
    long delayTicks,
    boolean isImmediateWhenNew,
    int foundingCommands,
    long redialTicks,
    boolean isAlwaysImmediate,
    int lowestLevel) {

  /**
   * The settings of a node that supports only {@link Versions#FIRST} and never upgrades the
   * cluster.
   */
  public static final UpgradeTerms NONE = new UpgradeTerms(Versions.FIRST, 0);

  /** Creates settings with which a cluster that has commands waits for the delay. */
  public UpgradeTerms(
      Versions supported,
      long delayTicks,
      boolean isImmediateWhenNew,
      int foundingCommands,
      long redialTicks) {
    this(
        supported,
        delayTicks,
        isImmediateWhenNew,
        foundingCommands,
        redialTicks,
        false,
        isImmediateWhenNew && supported.level() >= LevelRules.SERVED ? LevelRules.SERVED : 1);
  }

  /** Creates settings with which the command version of a new cluster waits for the delay. */
  public UpgradeTerms(Versions supported, long delayTicks, boolean isImmediateWhenNew) {
    this(supported, delayTicks, isImmediateWhenNew, 1, 0);
  }

  /** Creates the settings of a node that serves at any level, and upgrades only after the delay. */
  public UpgradeTerms(Versions supported, long delayTicks) {
    this(supported, delayTicks, false);
  }

  /** Returns the lowest versions with which this node serves a cluster that uses these. */
  public Versions lowestServed(Versions used) {
    return used.level() >= lowestLevel ? used : new Versions(lowestLevel, used.commands());
  }
}
