package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.TreeSet;

/**
 * The settings of the nodes in a scenario.
 *
 * @param fetchSlots the maximum number of decrees in one answer to a fetch
 * @param snapshotParts the number of parts in which a snapshot is sent
 * @param broken the rule that no node obeys
 * @param supported what the release of a node supports, unless it is started with another
 * @param upgradeTicks the delay of an upgrade; 0 for no upgrades
 */
record ClusterSettings(
    Membership membership,
    ProtocolTiming timing,
    ProtocolLimits limits,
    int fetchSlots,
    int snapshotParts,
    BrokenRule broken,
    Versions supported,
    long upgradeTicks) {

  /** The words that say what the release of a node supports. */
  static final String RELEASE = "[level=L] [commands=VERSION|none]";

  static final String USAGE =
      "nodes=1,2,3 [leader=N] [election=TICKS] [heartbeat=TICKS] [retransmit=TICKS]"
          + " [window=SLOTS] [window_bytes=N] [batch_bytes=N] [backlog_bytes=N] [fetch=SLOTS]"
          + " [parts=N] [prepare=QUORUM] [accept=QUORUM] [lease=MILLIS]"
          + " [broken=RULE] [upgrade=TICKS] "
          + RELEASE;

  /**
   * The length of a tick. It matters only for leases, and so does {@link #DRIFT}, the largest clock
   * error.
   */
  private static final long TICK_NANOS = 20_000_000;

  private static final double DRIFT = 0.1;

  /** Reads the settings from the words of a directive, and removes those words. */
  static ClusterSettings of(Words words) {
    TreeSet<NodeId> voters =
        Words.nodes(
            words.option("nodes").orElseThrow(() -> new UsageException("nodes= is missing")));
    Quorums majority = Quorums.majority(voters.size());
    try {
      Quorums quorums =
          new Quorums(
              voters.size(),
              (int) words.option("prepare", majority.prepare()),
              (int) words.option("accept", majority.accept()));
      return new ClusterSettings(
          new Membership(voters, quorums),
          new ProtocolTiming(
              (int) words.option("heartbeat", 2),
              (int) words.option("election", 10),
              (int) words.option("retransmit", 4),
              LeaseTerms.of(words.option("lease", 0), DRIFT, TICK_NANOS)),
          new ProtocolLimits(
              (int) words.option("window", 16),
              words.option("window_bytes", 1 << 20),
              (int) words.option("batch_bytes", 1 << 16),
              words.option("backlog_bytes", 1 << 20),
              1 << 20),
          (int) words.option("fetch", 100),
          (int) words.option("parts", 1),
          words.option("broken").map(BrokenRule::of).orElse(BrokenRule.NONE),
          release(words, Versions.FIRST),
          words.option("upgrade", 0));
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  /** Reads the words of {@link #RELEASE}. What they do not name is as in {@code otherwise}. */
  static Versions release(Words words, Versions otherwise) {
    int level = (int) words.option("level", otherwise.level());
    long commands =
        words.take("commands=none")
            ? Versions.ANY_COMMANDS
            : words.option("commands", otherwise.commands());
    try {
      return new Versions(level, (int) commands);
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  ProtocolConfig of(NodeId self, long boot, Versions release) {
    UpgradeTerms upgrades = new UpgradeTerms(release, upgradeTicks, upgradeTicks > 0);
    return new ProtocolConfig(
        self, boot, membership, timing, limits, self.value() * 31L + boot, upgrades);
  }
}
