package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;

/** Looks up the ports of members. */
final class TestMembers {

  private TestMembers() {}

  static int port(Members members, int id) {
    return members.get(NodeId.of(id)).orElseThrow().port();
  }
}
