package io.github.multipaxos.host;

import io.github.multipaxos.model.NodeId;

/**
 * Translates between the ids of hosts and those of their replicas. Ids must ascend within a group
 * (rule M8), so a host's next replica has the id {@code generation * 10,000 + host}.
 */
final class ReplicaIds {

  static final int HOSTS = 10_000;
  static final int MAX_GENERATION = Integer.MAX_VALUE / HOSTS - 1;

  private ReplicaIds() {}

  static int hostOf(NodeId replica) {
    return replica.value() % HOSTS;
  }

  static int generationOf(NodeId replica) {
    return replica.value() / HOSTS;
  }

  static NodeId of(int generation, int host) {
    return NodeId.of(generation * HOSTS + host);
  }

  /** Returns the lowest id of a host's replica that is above {@code lastId}. */
  static NodeId after(int lastId, int host) {
    return of(lastId / HOSTS + (host > lastId % HOSTS ? 0 : 1), host);
  }

  static int requireHost(int id) {
    if (id < 1 || id >= HOSTS) {
      throw new IllegalArgumentException(
          "the id of a host must be 1 to 9999, was "
              + id
              + "; higher ids belong to replicas that were restored or replaced");
    }
    return id;
  }
}
