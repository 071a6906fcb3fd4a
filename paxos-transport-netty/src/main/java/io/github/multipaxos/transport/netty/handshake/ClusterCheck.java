package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.Refusal.Reason;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that a peer belongs to this node's cluster, and not to another one with the same name.
 * Compares the ids of the clusters (rule N11). If one of the nodes knows none, compares the initial
 * members (rule N5) and the random ids of the voters' data directories (rule N9).
 */
final class ClusterCheck {

  private static final String REMEDY =
      "; check that all nodes of a new cluster are started with the same member list. A node that is"
          + " added to an existing cluster needs a new id, an empty data directory, and joinsAs() or --join-as";

  private static final String MIXED_UP =
      "; check the addresses in the member lists. If a joining node has connected to the wrong"
          + " cluster, remove it, and start a node with a new id and an empty data directory";

  private final Local local;
  private final KnownPeers known;

  ClusterCheck(Local local, KnownPeers known) {
    this.local = local;
    this.known = known;
  }

  /** Returns a refusal if the sender of the hello belongs to another cluster. */
  Optional<Refusal> check(Hello hello) {
    long id = local.clusterId().getAsLong();
    if (id != 0 && hello.clusterId() != 0 && hello.from() > 0) {
      return id == hello.clusterId()
          ? Optional.empty()
          : Optional.of(new Refusal(Reason.WRONG_CLUSTER, otherId(hello, id)));
    }
    SortedSet<NodeId> own = local.members();
    boolean areBothFirst = !hello.members().isEmpty() && !own.isEmpty();
    if (hello.from() <= 0 || (areBothFirst && !own.contains(NodeId.of(hello.from())))) {
      return Optional.of(new Refusal(Reason.UNKNOWN_NODE, unknownNode(hello)));
    }
    if (!Epoch.first(own).agreesWith(local.node(), theirMembers(hello))) {
      return Optional.of(new Refusal(Reason.OTHER_MEMBERS, otherMembers(hello)));
    }
    SortedMap<NodeId, Long> voters = local.directories().get().incarnations();
    return hello
        .directories()
        .conflictWith(node -> voters.getOrDefault(node, known.incarnationOf(node)))
        .map(voter -> new Refusal(Reason.WRONG_CLUSTER, otherDirectories(hello, voter)));
  }

  private static SortedSet<NodeId> theirMembers(Hello hello) {
    SortedSet<NodeId> members = new TreeSet<>();
    hello.members().forEach(id -> members.add(NodeId.of(id)));
    return members;
  }

  private String unknownNode(Hello hello) {
    return "node "
        + Integer.toUnsignedString(hello.from())
        + " is not in the member list of node "
        + local.node()
        + ", which was first started with "
        + local.members()
        + (hello.members().isEmpty() ? "" : ", but the other side has " + theirMembers(hello))
        + REMEDY;
  }

  private String otherMembers(Hello hello) {
    String own =
        local.members().isEmpty()
            ? " was first started as a joining node"
            : " was first started with the members " + local.members();
    return "node "
        + local.node()
        + own
        + ", node "
        + hello.from()
        + " with the members "
        + theirMembers(hello)
        + REMEDY;
  }

  private String otherDirectories(Hello hello, NodeId voter) {
    return "nodes "
        + local.node()
        + " and "
        + hello.from()
        + " belong to different clusters with the same name: they know different data directories of node "
        + voter
        + MIXED_UP;
  }

  private String otherId(Hello hello, long id) {
    return "nodes "
        + local.node()
        + " and "
        + hello.from()
        + " belong to different clusters with the same name: the ids of their clusters are "
        + HexFormat.of().toHexDigits(id)
        + " and "
        + HexFormat.of().toHexDigits(hello.clusterId())
        + MIXED_UP;
  }
}
