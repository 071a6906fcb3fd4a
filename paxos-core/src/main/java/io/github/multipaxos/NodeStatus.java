package io.github.multipaxos;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A point-in-time view of a node, for health checks and metrics.
 *
 * <p>The slot numbers may be slightly stale: they are the values that the protocol thread last
 * published. {@code appliedSlot} may be lower than {@code chosenSlot}, but never higher.
 *
 * @param identity the node's id, cluster and data directory
 * @param role the node's role
 * @param leader the leader that this node knows, possibly itself; empty if none is known
 * @param ballot the leader's ballot, or the highest ballot promised while no leader is known
 * @param chosenSlot the commit index: every slot up to this one is known to be chosen; 0 for none
 * @param knownSlot the highest commit index that this node knows of in the cluster, even if it has
 *     yet to fetch the decrees; refreshed every five ticks (0.1 seconds by default). On a node that
 *     is up to date, {@code appliedSlot} has reached {@code knownSlot}
 * @param appliedSlot the last slot applied to the state machine; 0 for none
 * @param snapshotSlot the slot of the newest snapshot on this node; 0 for none
 * @param transfer the snapshot that this node is downloading from a peer; empty if there is none
 * @param pendingOperations the number of this node's proposals and reads that are in flight
 * @param pendingBytes the size of the commands in flight, in bytes
 * @param members the members of the cluster, as far as this node knows, including those that are
 *     joining or leaving. If this node is not among them, it was removed, or has not been added yet
 * @param peers what this node knows about each other member
 * @param supported the newest feature level and command version that each member supports,
 *     including this node; empty if this node does not lead. For a member that does not respond,
 *     {@code supported} shows the versions that the cluster currently uses
 * @param awaited the members that have yet to confirm this node's new data directory. A member
 *     confirms the directory only if it has never seen this node's id with another directory. This
 *     node does not vote or lead until {@code awaited} is empty
 * @param sinceIteration the time since the node last processed events. A healthy node processes
 *     events at least once per tick; a long time means that the disk or a callback is blocking the
 *     protocol thread
 * @param stalled how long the node has been held up; zero in an idle or working cluster. If {@code
 *     appliedSlot} has reached {@code knownSlot}: how long the next slot has lacked a quorum,
 *     although a leader has proposed a decree for it and this node has voted. Otherwise: how long
 *     the node has not been up to date, if that is more than a quarter of {@link
 *     PaxosConfig#operationTimeout} or it has not been since its start. {@link NodeDetails#stall}
 *     and {@link NodeDetails#lag} tell the two apart
 * @param shortage why the node rejects new commands, or else why it cannot store a snapshot that it
 *     downloads, for instance because its disk is full; empty if neither. {@link
 *     NodeDetails#warnings} tells the two apart
 * @param damagedRecords how many damaged or missing records this node has found in its log since it
 *     was started; it fetches them from its peers. More than 0 means that the disk may be failing
 * @param certificateValidity how long the certificate that this node presents to its peers is still
 *     valid, negative if it has expired; empty if the connections are plain text
 * @param failure why the node stopped; empty if it has not failed
 */
public record NodeStatus(
    Identity identity,
    Role role,
    Optional<NodeId> leader,
    Ballot ballot,
    long chosenSlot,
    long knownSlot,
    long appliedSlot,
    long snapshotSlot,
    Optional<SnapshotTransfer> transfer,
    int pendingOperations,
    long pendingBytes,
    ClusterConfiguration members,
    SortedMap<NodeId, PeerStatus> peers,
    SortedMap<NodeId, Versions> supported,
    SortedSet<NodeId> awaited,
    Duration sinceIteration,
    Duration stalled,
    Optional<String> shortage,
    long damagedRecords,
    Optional<Duration> certificateValidity,
    Optional<String> failure) {

  /**
   * Returns whether this node is live and ready, with the reasons. Those of {@link
   * NodeDetails#health} are more exact.
   */
  public NodeHealth health() {
    return NodeDetails.of(this).health();
  }

  /** Returns for each other member whether it is connected. */
  public SortedMap<NodeId, Boolean> connected() {
    SortedMap<NodeId, Boolean> connected = new TreeMap<>();
    peers.forEach((member, peer) -> connected.put(member, peer.isConnected()));
    return connected;
  }

  /**
   * Returns the members that block a cluster upgrade: those not known to support a version that
   * another member supports, because they run an older release or do not respond. Only the leader
   * tracks this; on other nodes the set is empty.
   */
  public SortedSet<NodeId> delayingUpgrade() {
    return members.delayingUpgrade(supported);
  }

  /**
   * Returns how many more voters may fail without the cluster losing its quorum; -1 if the voters
   * that this node can reach do not form a quorum, or if none of them may lead. Counts the voters
   * with which this node is connected, and this node if it can vote. Only the leader notices a
   * connected peer that does not answer, for instance because its disk is full. For monitoring, use
   * the lowest value that any node reports. {@link NodeDetails#spareVoters} also leaves out the
   * voters that lag.
   */
  public int spareVoters() {
    return spareVotersWithout(Set.of());
  }

  int spareVotersWithout(Set<NodeId> excluded) {
    Membership membership = members.membership();
    boolean canVote = role != Role.STOPPED && awaited.isEmpty() && shortage.isEmpty();
    Set<NodeId> reachable = new TreeSet<>();
    for (NodeId voter : membership.voters()) {
      PeerStatus peer = peers.get(voter);
      if (peer == null ? canVote : peer.isConnected()) {
        reachable.add(voter);
      }
    }
    reachable.removeAll(excluded);
    return membership.spareFailures(reachable);
  }
}
