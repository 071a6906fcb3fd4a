package io.github.multipaxos.model;

/** The role of a node in leader election. */
public enum Role {
  /** The node follows a leader, or waits for one to be elected. */
  FOLLOWER,
  /** The node is trying to become the leader, and requests pre-votes or promises from its peers. */
  CANDIDATE,
  /** The node has received promises for its ballot from a quorum, and proposes decrees. */
  LEADER,
  /**
   * The node was closed or has failed, and no longer takes part in the protocol. Only {@code
   * NodeDetails} shows this role.
   */
  STOPPED
}
