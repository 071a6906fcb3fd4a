package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import java.util.List;
import java.util.Map;

/**
 * The membership status of this node. Operations that need a leader fail on a node that is not a
 * member.
 *
 * @param isRemoved whether the node is not a member and can never become one, because it was
 *     removed or a higher id has already been assigned
 * @param problem why the node is not a member, and what the caller of an operation should do; empty
 *     if it is a member
 */
public record MembershipStatus(boolean isRemoved, String problem) {

  static final MembershipStatus MEMBER = new MembershipStatus(false, "");

  /** Returns the membership status of a node in a configuration. */
  public static MembershipStatus of(NodeId node, ClusterConfiguration members) {
    if (members.members().containsKey(node)) {
      return MEMBER;
    }
    boolean isRemoved = node.value() <= members.lastId(); // no id is used twice
    return new MembershipStatus(
        isRemoved,
        isRemoved
            ? "node "
                + node
                + " is not a member of the cluster any more and serves only local reads; use one of"
                + " the members "
                + withStateMachine(members)
            : "node "
                + node
                + " has not been added to the cluster yet; request its addition on a member");
  }

  /** Returns the members that accept commands and reads, which witnesses do not. */
  private static List<NodeId> withStateMachine(ClusterConfiguration members) {
    return members.members().entrySet().stream()
        .filter(member -> !member.getValue().isWitness())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the exception with which a removed node rejects an operation. */
  public RejectedException removed() {
    return new RejectedException(ErrorCodes.REMOVED, problem);
  }

  /** Returns the exception with which a node that is not a member rejects a membership change. */
  public static RejectedException changeRejected(NodeId node, ClusterConfiguration members) {
    MembershipStatus status = of(node, members);
    return status.isRemoved()
        ? status.removed()
        : new RejectedException(
            ErrorCodes.MEMBERS_UNCHANGED,
            "node " + node + " is not a member; request the change on a member");
  }
}
