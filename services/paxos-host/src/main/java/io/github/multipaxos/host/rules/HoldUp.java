package io.github.multipaxos.host.rules;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.Lag;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** A member for which a change of the members waits, and the cause that it gives (rule K5). */
public record HoldUp(NodeId member, Lag cause) {

  /** Returns the members that keep a joining member from voting, although it has caught up (M8). */
  public static List<HoldUp> of(
      NodeId waiting, ClusterConfiguration now, Function<NodeId, Lag> lags) {
    SortedSet<NodeId> voters = now.all(Kind.VOTER);
    SortedSet<NodeId> others = new TreeSet<>();
    int host = ReplicaIds.hostOf(waiting);
    if (now.all(Kind.LEAVING).stream().noneMatch(it -> ReplicaIds.hostOf(it) == host)) {
      others.addAll(now.all(Kind.JOINING));
      others.remove(waiting);
    }
    List<HoldUp> joining = among(others, lags);
    if (!joining.isEmpty()) {
      return joining;
    }
    List<HoldUp> lagging = among(voters, lags);
    int next = voters.size() + others.size() + 1;
    return 2 * (next - lagging.size()) > next ? List.of() : lagging;
  }

  /** Returns those of some members that do not say that they are up to date. */
  public static List<HoldUp> among(Collection<NodeId> members, Function<NodeId, Lag> lags) {
    return members.stream()
        .map(it -> new HoldUp(it, lags.apply(it)))
        .filter(it -> it.cause != Lag.NONE)
        .toList();
  }

  /** Returns whether the member will not catch up unless an operator helps it. */
  public boolean needsOperator() {
    return Set.of(Lag.CANNOT_STORE_SNAPSHOT, Lag.CANNOT_STORE_LOG).contains(cause);
  }

  @Override
  public String toString() {
    return "member " + member + ", which " + cause.words();
  }
}
