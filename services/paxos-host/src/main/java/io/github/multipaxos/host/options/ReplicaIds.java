package io.github.multipaxos.host.options;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Translates between the ids of hosts and those of their replicas. Ids must ascend within a group
 * (rule M8), so a host's next replica has the id {@code generation * 10,000 + host}.
 */
public final class ReplicaIds {

  static final int HOSTS = 10_000;
  public static final int MAX_HOST = HOSTS - 1;
  static final int MAX_GENERATION = Integer.MAX_VALUE / HOSTS - 1;

  private ReplicaIds() {}

  public static int hostOf(NodeId replica) {
    return replica.value() % HOSTS;
  }

  public static int generationOf(NodeId replica) {
    return replica.value() / HOSTS;
  }

  public static NodeId of(int generation, int host) {
    return NodeId.of(generation * HOSTS + host);
  }

  /** Returns the lowest id of a host's replica that is above {@code lastId}. */
  public static NodeId after(int lastId, int host) {
    return of(lastId / HOSTS + (host > lastId % HOSTS ? 0 : 1), host);
  }

  public static int requireHost(int id) {
    if (id < 1 || id >= HOSTS) {
      throw new IllegalArgumentException(
          "the id of a host must be 1 to 9999, was "
              + id
              + "; higher ids belong to replicas that were restored or replaced");
    }
    return id;
  }

  /** Returns the address of a host in the first list that has one of its replicas. */
  public static Optional<String> addressIn(List<Members> lists, int host) {
    return lists.stream()
        .flatMap(list -> list.all().stream())
        .filter(it -> ReplicaIds.hostOf(it.id()) == host)
        .map(Member::address)
        .findFirst();
  }

  /**
   * Returns whether a restore or a recovery has written a replica. Its log records that for good:
   * nothing else makes a replica of a later generation a first member.
   */
  public static boolean isRestored(NodeId replica, Set<NodeId> firstMembers) {
    return generationOf(replica) > 0 && firstMembers.equals(Set.of(replica));
  }
}
