package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;

/**
 * The configuration of a protocol core.
 *
 * @param self the node on which the protocol core runs
 * @param boot how many times the node has been started with its data directory; distinguishes this
 *     process's requests from those sent before a restart
 * @param membership the initial members. After a membership change, the protocol core uses a copy
 *     of this record with the new members
 * @param timing the intervals and timeouts
 * @param limits the limits on proposals, messages and queues
 * @param seed the seed for random election timeouts; differs between nodes
 * @param upgrades the feature level and command version that the node supports, and the delay
 *     before an automatic cluster upgrade
 */
public record ProtocolConfig(
    NodeId self,
    long boot,
    Membership membership,
    ProtocolTiming timing,
    ProtocolLimits limits,
    long seed,
    UpgradeTerms upgrades) {

  /**
   * Creates the configuration of a node that supports only the initial feature level and command
   * version.
   */
  public ProtocolConfig(
      NodeId self,
      long boot,
      Membership membership,
      ProtocolTiming timing,
      ProtocolLimits limits,
      long seed) {
    this(self, boot, membership, timing, limits, seed, UpgradeTerms.NONE);
  }

  /** Returns a copy with the given members. */
  public ProtocolConfig withMembership(Membership members) {
    return new ProtocolConfig(self, boot, members, timing, limits, seed, upgrades);
  }

  static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
