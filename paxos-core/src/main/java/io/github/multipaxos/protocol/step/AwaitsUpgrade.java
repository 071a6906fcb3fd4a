package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.NodeId;
import java.util.SortedSet;

/**
 * Reports that the leader is postponing the cluster upgrade, because some members are not known to
 * support the newer feature level or command version (rule M11).
 *
 * @param older the members that run an older release or do not respond
 */
public record AwaitsUpgrade(SortedSet<NodeId> older) implements Notice {
  @Override
  public String toString() {
    return "upgrade of the cluster waits for members="
        + older
        + " action=start them with the newest release, or remove them";
  }
}
