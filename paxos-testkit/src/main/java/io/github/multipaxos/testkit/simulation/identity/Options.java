package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.Members;

/**
 * The options with which a node is started.
 *
 * @param members the member list, which includes the node
 * @param isJoining whether the node joins a cluster, rather than being one of its first members
 */
record Options(Members members, boolean isJoining) {

  @Override
  public String toString() {
    return (isJoining ? "joining with " : "founding with ") + members;
  }
}
