package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import java.util.SortedMap;

/**
 * The members that a cluster is to have, and their quorums.
 *
 * @param members the members, each a voter or a learner
 * @param quorums the quorum sizes, in votes
 * @param isUpgrade whether the cluster is to be upgraded to the newest versions that the requesting
 *     node supports
 */
public record WantedMembers(
    SortedMap<NodeId, ConfiguredMember> members, Quorums quorums, boolean isUpgrade) {

  /** Takes an unmodifiable copy of the members. */
  public WantedMembers {
    members = SortedMaps.copyOf(members);
  }

  /** Creates wanted members, without an upgrade of the cluster. */
  public WantedMembers(SortedMap<NodeId, ConfiguredMember> members, Quorums quorums) {
    this(members, quorums, false);
  }

  /** Creates wanted members with majority quorums, without an upgrade of the cluster. */
  public WantedMembers(SortedMap<NodeId, ConfiguredMember> members) {
    this(members, ClusterConfiguration.majority(members));
  }
}
