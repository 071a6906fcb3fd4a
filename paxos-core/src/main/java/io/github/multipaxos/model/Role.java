package io.github.multipaxos.model;

/** The role of a node in leader election. */
public enum Role {
  /** Votes, and follows a leader or waits for one. */
  FOLLOWER,
  /** Campaigns: asks the other nodes for pre-votes or promises. */
  CANDIDATE,
  /** Proposes, after a quorum has promised its ballot. */
  LEADER,
  /**
   * No longer participates, because the node was closed or has failed. Only {@code NodeStatus}
   * shows this role.
   */
  STOPPED
}
