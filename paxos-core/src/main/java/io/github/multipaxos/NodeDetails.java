package io.github.multipaxos;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The state of a node at one moment, for health checks and metrics. Immutable.
 *
 * <p>The slots are those that the protocol thread last published, so they may be slightly stale.
 * {@link #appliedSlot} may be lower than {@link #chosenSlot}, but never higher.
 */
public interface NodeDetails {
  /** Returns the node's id, cluster and data directory. */
  Identity identity();

  /** Returns the node's role. */
  Role role();

  /** Returns the leader that this node knows, possibly itself; empty if none is known. */
  Optional<NodeId> leader();

  /** Returns the leader's ballot, or the highest ballot promised while no leader is known. */
  Ballot ballot();

  /** Returns the commit index: every slot up to this one is known to be chosen; 0 for none. */
  long chosenSlot();

  /**
   * Returns the highest commit index that this node knows of in the cluster, even if it has yet to
   * fetch the decrees; refreshed every five ticks (0.1 seconds by default). On a node that is up to
   * date, {@code appliedSlot} has reached {@code knownSlot}.
   */
  long knownSlot();

  /** Returns the last slot applied to the state machine; 0 for none. */
  long appliedSlot();

  /** Returns the slot of the newest snapshot on this node; 0 for none. */
  long snapshotSlot();

  /** Returns the snapshot that this node is downloading from a peer; empty if there is none. */
  Optional<SnapshotTransfer> transfer();

  /** Returns the number of this node's proposals and reads that are in flight. */
  int pendingOperations();

  /** Returns the size of the commands in flight, in bytes. */
  long pendingBytes();

  /**
   * Returns the members of the cluster, as far as this node knows, including those that are joining
   * or leaving. If this node is not among them, it was removed, or has not been added yet.
   */
  ClusterConfiguration members();

  /** Returns what this node knows about each other member. */
  SortedMap<NodeId, PeerStatus> peers();

  /**
   * Returns the newest feature level and command version that each member supports, including this
   * node; empty if this node does not lead. For a member that does not respond, {@code supported}
   * shows the versions that the cluster currently uses.
   */
  SortedMap<NodeId, Versions> supported();

  /**
   * Returns the members that have yet to confirm this node's new data directory. A member confirms
   * the directory only if it has never seen this node's id with another directory. This node does
   * not vote or lead until {@code awaited} is empty.
   */
  SortedSet<NodeId> awaited();

  /**
   * Returns the time since the node last processed events. A healthy node processes events at least
   * once per tick; a long time means that the disk or a callback is blocking the protocol thread.
   */
  Duration sinceIteration();

  /**
   * Returns why the node rejects new commands, or else why it cannot store a snapshot that it
   * downloads, for instance because its disk is full; empty if neither. {@link #warnings} tells the
   * two apart.
   */
  Optional<String> shortage();

  /**
   * Returns how many damaged or missing records this node has found in its log since it was
   * started; it fetches them from its peers. More than 0 means that the disk may be failing.
   */
  long damagedRecords();

  /**
   * Returns how long the certificate that this node presents to its peers is still valid, negative
   * if it has expired; empty if the connections are plain text.
   */
  Optional<Duration> certificateValidity();

  /** Returns why the node stopped; empty if it has not failed. */
  Optional<String> failure();

  /**
   * Returns the sizes of the tables and of the newest snapshot, and the counts of failed commands.
   */
  StateStatistics statistics();

  /**
   * Returns the members that have yet to finish the latest {@linkplain PaxosNode#erase erasure}, as
   * far as this node has applied the log.
   */
  SortedSet<NodeId> erasing();

  /**
   * Returns how long the node has not been up to date, because it applies slots too slowly or knows
   * no leader. Up to a quarter of {@link PaxosConfig#operationTimeout} counts as zero, once the
   * node has been up to date since its start. Refreshed every five ticks.
   */
  Duration lag();

  /**
   * Returns how long the next slot has lacked a quorum, although a leader has proposed a decree for
   * it and this node has voted; zero in an idle or working cluster.
   */
  Duration stall();

  /**
   * Returns the round trip to each peer, as the mean of the last five seconds, or longer if the
   * election timeout is above two seconds. A peer has no entry if it has had no direct link in that
   * time, or runs a release that does not measure.
   */
  SortedMap<NodeId, Duration> roundTrips();

  /**
   * Returns for each member, this node included, how long it would take as the leader to have a
   * command stored by its nearest quorum. This mean covers the same time as {@link #roundTrips},
   * and includes distance, lost packets, syncs and pauses. A member has no entry unless it has
   * round trips to a quorum.
   */
  SortedMap<NodeId, Duration> quorumDelays();

  /**
   * Returns the members to which the cluster does not move leadership by itself, because another
   * member has a much shorter {@linkplain #quorumDelays quorum delay}, or because they have
   * recently given up leadership for that reason. {@link PaxosNode#transferLeadership} accepts
   * them, but a leader that stays slow hands over again.
   *
   * <p>A slow leader waits 10 seconds before it hands over. Each handover in the last hour that did
   * not help makes that wait four times as long, up to about 43 minutes. The former leader stays in
   * this set until it has been fast for 40 seconds, and that time grows in the same way.
   *
   * <p>Extra delay on a link that carries more than 1 MiB a second is ignored, so a busy link that
   * becomes slow causes no handover until its traffic falls. The leadership may move without
   * benefit if the load saturates a link of a lower bandwidth, if the network stays congested for
   * many seconds, or if all links lose packets at the same rate. To prevent that, give a higher
   * priority to the member that is nearest to the callers.
   */
  SortedSet<NodeId> slowMembers();

  /**
   * Returns the members, this node included, that could not serve callers now: they say that their
   * state machine is not up to date, or that they accept no commands. Such a member becomes the
   * leader only if no other can. Witnesses and members without a direct link are left out.
   */
  SortedSet<NodeId> laggingMembers();

  /**
   * Returns the member for which this leader slows the writers; empty on other nodes. The leader
   * then proposes three commands for every four that the member applies, and callers wait or are
   * rejected as in any overload. A voting or joining replica that is behind paces in two cases:
   *
   * <ul>
   *   <li>It has started, and has yet to catch up or has done so within the last minute. That
   *       applies to one start in an hour, for five minutes at most. Under a light load, a member
   *       that is much slower than the others does not pace.
   *   <li>Without it, no majority of the voting replicas keeps up. Unless most voters are slow, the
   *       limit must then also be at least a third of what the quickest replica that keeps up can
   *       apply.
   * </ul>
   *
   * <p>The writers keep a third of their earlier rate. A member that needs a lower limit does not
   * pace, except that a joining one with at least a quarter of that rate gets the third. Nor does a
   * member pace if it applies nothing, because it hangs or restores a snapshot. {@linkplain
   * PaxosNode#urgent Urgent} commands, timers and the renewals of sessions do not wait for the
   * limit. After a minute, the leader warns with {@link NodeWarning#WRITERS_PACED}.
   *
   * <p>Each member counts the five minutes and the hour in its own memory. So a leader that has
   * itself restarted meanwhile counts them anew.
   */
  Optional<NodeId> pacingMember();

  /**
   * Returns the {@link NodeDetails#snapshotSlot} of this node, and that which each other member has
   * reported in the last seconds. A member is left out if it is down, or has no direct link with
   * this node.
   */
  SortedMap<NodeId, Long> snapshotSlots();

  /** Returns what needs an operator's attention; empty if nothing. */
  List<NodeWarning> warnings();

  /** Returns the commands that the cluster has skipped, as far as this node has come. */
  List<SkippedCommand> skippedCommands();

  /** Returns for each other member whether it is connected. */
  default SortedMap<NodeId, Boolean> connected() {
    SortedMap<NodeId, Boolean> connected = new TreeMap<>();
    peers().forEach((member, peer) -> connected.put(member, peer.isConnected()));
    return connected;
  }

  /**
   * Returns the members that block a cluster upgrade: those not known to support a version that
   * another member supports, because they run an older release or do not respond. Only the leader
   * tracks this; on other nodes the set is empty.
   */
  default SortedSet<NodeId> delayingUpgrade() {
    return members().delayingUpgrade(supported());
  }

  /**
   * Returns whether the node is live and ready, as {@link NodeDetails#health} does. The reasons
   * include the messages of all warnings.
   */
  default NodeHealth health() {
    return NodeHealth.of(this);
  }

  /**
   * Returns whether a member has not answered for some seconds, although its connection is open.
   * Only the leader then warns with {@link NodeWarning#SILENT_PEER}, and counts a voter as
   * unreachable.
   */
  default boolean isSilent(NodeId peer) {
    return NodeHealth.warningsOf(this, NodeWarning.SILENT_PEER)
        .anyMatch(it -> it.peer().equals(Optional.of(peer)));
  }

  /**
   * Returns the id that tells the cluster from others of the same name, as 16 hexadecimal digits;
   * empty until this node knows one.
   */
  default Optional<String> clusterId() {
    long id = members().clusterId();
    return id == 0 ? Optional.empty() : Optional.of(HexFormat.of().toHexDigits(id));
  }

  /**
   * Returns how many more voters may fail without the cluster losing its quorum; -1 if the voters
   * that this node can reach do not form a quorum, or if none of them may lead. Counts the voters
   * with which this node is connected, and this node if it can vote, but not those that lag. Only
   * the leader notices a connected peer that does not answer, for instance because its disk is
   * full. For monitoring, use the lowest value that any node reports.
   */
  default int spareVoters() {
    return Math.min(
        NodeHealth.spareVoters(this, Set.of()),
        Math.max(0, NodeHealth.spareVoters(this, laggingMembers())));
  }
}
