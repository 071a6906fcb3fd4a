package io.github.multipaxos;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.util.Optional;

/** An event that a node reports to its {@link NodeListener}. */
public sealed interface NodeEvent {

  /**
   * The role of this node changed.
   *
   * @param role the new role
   * @param ballot the node's own ballot if it leads or campaigns, otherwise its leader's ballot;
   *     {@link Ballot#NONE} for a follower that knows no leader
   */
  record RoleChanged(Role role, Ballot ballot) implements NodeEvent {}

  /**
   * This node became the leader, learnt of a new leader, or no longer knows a leader.
   *
   * <p>Each step of a membership change begins a new epoch with an election. Listeners then usually
   * receive an empty leader followed by the elected one, even if the same node continues to lead.
   *
   * @param leader the leader; empty if none is known
   * @param ballot the leader's ballot, or the highest promised ballot if no leader is known
   */
  record LeaderChanged(Optional<NodeId> leader, Ballot ballot) implements NodeEvent {}

  /**
   * The connection to another member was established.
   *
   * @param member the member
   */
  record MemberConnected(NodeId member) implements NodeEvent {}

  /**
   * The connection to another member was lost.
   *
   * @param member the member
   * @param reason a human-readable reason
   */
  record MemberDisconnected(NodeId member, String reason) implements NodeEvent {}

  /**
   * The members of the cluster changed, or this node learnt of an earlier change. A change that
   * adds voters is reported twice: when the new voters begin to catch up, and when they start
   * voting.
   *
   * @param members the current members. If this node is not among them, it was removed, or has not
   *     been added yet
   */
  record MembersChanged(ClusterConfiguration members) implements NodeEvent {}

  /**
   * The node stopped. This is the last event of a node.
   *
   * @param failure what failed and what to do about it; empty if the node was closed
   */
  record Stopped(Optional<String> failure) implements NodeEvent {}
}
