package io.github.multipaxos.node;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;

/**
 * The membership status of this node. Operations that need a leader fail on a node that is not a
 * member.
 *
 * @param isRemoved whether the node is not a member and can never become one, because it was
 *     removed or a higher id has already been assigned
 * @param problem why the node is not a member, and what the caller of an operation should do; empty
 *     if it is a member
 */
record MembershipStatus(boolean isRemoved, String problem) {

  static final MembershipStatus MEMBER = new MembershipStatus(false, "");

  /** Returns the membership status of a node in a configuration. */
  static MembershipStatus of(NodeId node, ClusterConfiguration members) {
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
                + members.members().keySet()
            : "node "
                + node
                + " has not been added to the cluster yet; add it by a membership change on one"
                + " of them");
  }
}
