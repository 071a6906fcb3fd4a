package io.github.multipaxos;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.WantedMembers;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The expected result of a membership change; see {@link PaxosNode#previewMembers}.
 *
 * @param members the members when the change is complete
 * @param unreachable the current members that would be voters after the change and that this node
 *     cannot reach; if the cluster has no quorum now, also the unreachable present voters
 * @param spareFailures how many voter failures the cluster would tolerate in the worst case after
 *     the change; -1 if the reachable voters are no quorum before or after the change, in which
 *     case the change would be refused
 */
public record MembershipPreview(
    ClusterConfiguration members, SortedSet<NodeId> unreachable, int spareFailures) {

  /**
   * Predicts the result of a change from the members and connections that {@code status} reports.
   *
   * @throws IllegalArgumentException if the target members are invalid, or if the status is that of
   *     a node that is not a member
   */
  public static MembershipPreview of(NodeDetails status, Consumer<MembershipEdit> change) {
    SortedMap<NodeId, ConfiguredMember> present = status.members().members();
    if (!present.containsKey(status.identity().node())) { // its member list may be out of date
      throw new IllegalArgumentException(
          "node "
              + status.identity().node()
              + " is not a member; request or preview the change on a member");
    }
    WantedMembers wanted = MembershipEdit.wanted(status.members(), change);
    CommandId noRequest = ClusterConfiguration.NO_REQUEST;
    ClusterConfiguration next = status.members().towards(wanted, noRequest);
    ClusterConfiguration last = next.isChanging() ? next.completed(member -> 0) : next;
    SortedSet<NodeId> unreachable = new TreeSet<>(last.membership().voters());
    unreachable.removeIf(
        it ->
            it.equals(status.identity().node())
                || !present.containsKey(it) // a new member; the change waits for it
                || status.connected().getOrDefault(it, false));
    SortedSet<NodeId> running = new TreeSet<>(last.membership().voters());
    running.removeAll(unreachable);
    // A follower may reach too few voters itself, and still have a leader that reaches enough.
    boolean isFollowing = status.leader().isPresent() && status.role() != Role.LEADER;
    if (!isFollowing && status.spareVoters() < 0) { // no change can be chosen
      status
          .connected()
          .forEach(
              (node, isConnected) -> {
                if (!isConnected && status.members().isVoter(node)) {
                  unreachable.add(node);
                }
              });
      return new MembershipPreview(last, unreachable, -1);
    }
    return new MembershipPreview(last, unreachable, last.membership().spareFailures(running));
  }
}
