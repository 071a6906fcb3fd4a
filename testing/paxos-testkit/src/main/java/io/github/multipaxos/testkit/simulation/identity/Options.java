package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.Members;

/**
 * The options with which a node is started.
 *
 * @param members the member list, which includes the node
 * @param isJoining whether the node joins a cluster, rather than being one of its first members
 * @param isExisting whether the node refuses to start on an empty directory
 */
record Options(Members members, boolean isJoining, boolean isExisting) {

  Options(Members members, boolean isJoining) {
    this(members, isJoining, false);
  }

  Options existing() {
    return new Options(members, isJoining, true);
  }

  boolean mayFound() {
    return !isJoining && !isExisting;
  }

  @Override
  public String toString() {
    return (isExisting ? "existing, " : "") + (isJoining ? "joining with " : "first of ") + members;
  }
}
