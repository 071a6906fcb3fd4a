package io.github.multipaxos.client.member;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The endpoints of a port, and the choice among them.
 *
 * @param all the endpoint of the builder, and then those that were added
 */
record Doors(List<Door> all) {

  static final String FURTHER_GROUPS =
      "A port takes further groups with ClientServer.Builder.add; for a Replica, call that in"
          + " port(…) of its builder";

  private static final int MAX_NAMED = 8;

  /**
   * Returns the endpoint for which a client asks.
   *
   * @throws RefusedException unless exactly one is meant
   */
  Door select(Wire.Hello hello) {
    Door door = hello.getGroup().isEmpty() ? running(hello.getService()) : named(hello.getGroup());
    if (!door.service().equals(hello.getService())) {
      throw RefusedException.invalid(
          (all.size() == 1 ? "the server" : "the group '" + door.group + "' of the server")
              + " runs the service '"
              + door.service()
              + "', not '"
              + hello.getService()
              + "'; check the addresses"
              + (all.size() == 1 ? "" : " and the group")
              + " of the client (the settings servers and client.group), or serve that too. "
              + FURTHER_GROUPS);
    }
    return door;
  }

  private Door running(String service) {
    Door first = all.get(0);
    List<Door> found = all.stream().filter(it -> it.service().equals(service)).toList();
    if (found.size() > 1 && !first.service().equals(service)) {
      throw noGroup(
          "several groups run the service '"
              + service
              + "'; with client.group, give the client one of them",
          found);
    }
    return found.isEmpty() ? first : found.get(0);
  }

  /** No two groups of a host differ only in letter case. */
  private Door named(String group) {
    for (Door door : all) {
      if (door.group.equalsIgnoreCase(group)) {
        return door;
      }
    }
    throw noGroup(
        "the server has no group '"
            + group
            + "' on its client port; set client.group to one of its groups, or serve that too. "
            + FURTHER_GROUPS
            + ". It has these groups",
        all);
  }

  private static RefusedException noGroup(String message, List<Door> choices) {
    String names =
        choices.stream().limit(MAX_NAMED).map(it -> it.group).collect(Collectors.joining(", "));
    return RefusedException.invalid(
            message + ": " + names + (choices.size() > MAX_NAMED ? ", …" : ""))
        .withCode(ErrorCodes.NO_GROUP);
  }
}
