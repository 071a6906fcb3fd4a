package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import java.util.SortedMap;

/**
 * The target of a membership change: the members and their quorum sizes.
 *
 * @param members the members, each a voter or a learner
 * @param quorums the quorum sizes, as sums of voter weights
 * @param isUpgrade whether the cluster is to be upgraded to the newest feature level and command
 *     version that the requesting node supports
 */
public record WantedMembers(
    SortedMap<NodeId, ConfiguredMember> members, Quorums quorums, boolean isUpgrade) {

  /** Takes an unmodifiable copy of the members. */
  public WantedMembers {
    members = SortedMaps.copyOf(members);
  }

  /** Creates a target membership without a cluster upgrade. */
  public WantedMembers(SortedMap<NodeId, ConfiguredMember> members, Quorums quorums) {
    this(members, quorums, false);
  }

  /** Creates a target membership with majority quorums and no cluster upgrade. */
  public WantedMembers(SortedMap<NodeId, ConfiguredMember> members) {
    this(members, ClusterConfiguration.majority(members));
  }
}
