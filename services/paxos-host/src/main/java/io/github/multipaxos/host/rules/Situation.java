package io.github.multipaxos.host.rules;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What a host knows about one group without asking, besides what its own report says. */
public record Situation(Limits limits, Notes notes, Replica replica) {

  /**
   * What the settings and the host's other groups allow.
   *
   * @param size that of the fleet; 0 for a host with a list of members
   * @param isAsked whether the hosts choose the first members, rather than a setting
   * @param mayJoin whether few enough other groups are joining
   * @param veto why the host must not found the group, whatever the others have
   * @param listed the other hosts in the settings, if the replica was restored; otherwise none
   */
  public record Limits(
      int size, boolean isAsked, boolean mayJoin, Optional<String> veto, Set<Integer> listed) {}

  /**
   * What the host has noted outside the group's directory.
   *
   * @param hasLostReplica whether it has no replica, but the note of one (rule G2)
   * @param isElsewhere whether the group has data that the host has yet to join (rule F2)
   * @param refusal why it must not ask for an id
   * @param damage what the start of the host has found wrong with the log, which then stays
   * @param files the names of the notes, for messages
   */
  public record Notes(
      boolean hasLostReplica,
      boolean isElsewhere,
      Optional<String> refusal,
      Optional<String> damage,
      String files) {}

  /**
   * What the running replica knows.
   *
   * @param isEmpty whether its log holds no promise, no vote and no snapshot
   * @param isAdmitted whether it awaits no confirmation of its directory (rule N4)
   * @param cluster the id of the cluster whose state it has; empty if it has none (rule N12)
   * @param objector a caller that knows another directory under its id, and keeps it from voting
   * @param awaitsPermit whether it does not vote yet for lack of a permit (rule N16)
   */
  public record Replica(
      boolean isEmpty,
      boolean isAdmitted,
      Optional<NodeId> leader,
      ClusterConfiguration members,
      OptionalLong cluster,
      Optional<NodeId> objector,
      boolean awaitsPermit) {}

  public boolean isFleet() {
    return limits.size() > 0;
  }

  boolean hasLeader() {
    return replica.leader().isPresent();
  }
}
