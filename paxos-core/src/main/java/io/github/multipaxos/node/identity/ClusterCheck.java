package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.Statement.Refused;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Checks that a peer belongs to this node's cluster, and not to another one with the same name.
 * Compares the ids of the clusters (rule N11). If one of the nodes knows none, compares the initial
 * members (rule N5) and the random ids of the voters' data directories (rule N9).
 */
final class ClusterCheck {

  private static final String REMEDY =
      "; check that all nodes of a new cluster are started with the same member list. A node that is"
          + " added to an existing cluster needs a new id, an empty data directory, and the setting"
          + " join-as (joinsAs() or --join-as)";

  private static final String MIXED_UP =
      "; check the addresses in the member lists. If a joining node has connected to the wrong"
          + " cluster, remove it, and start a node with a new id and an empty data directory";

  private final NodeId self;
  private final LocalNode node;
  private final KnownPeers known;

  ClusterCheck(NodeId self, LocalNode node, KnownPeers known) {
    this.self = self;
    this.node = node;
    this.known = known;
  }

  /** Returns a refusal if the sender of the claims belongs to another cluster. */
  Optional<Refused> check(Claims claims) {
    long id = node.clusterId();
    if (id != 0 && claims.clusterId() != 0 && claims.from() > 0) {
      return id == claims.clusterId()
          ? Optional.empty()
          : Optional.of(new Refused(RefusalReason.WRONG_CLUSTER, otherId(claims, id)));
    }
    SortedSet<NodeId> own = node.firstMembers();
    boolean areBothFirst = !claims.firstMembers().isEmpty() && !own.isEmpty();
    if (claims.from() <= 0 || (areBothFirst && !own.contains(NodeId.of(claims.from())))) {
      return Optional.of(new Refused(RefusalReason.UNKNOWN_NODE, unknownNode(claims)));
    }
    if (!Epoch.first(own).agreesWith(self, claims.firstMembers())) {
      return Optional.of(new Refused(RefusalReason.OTHER_MEMBERS, otherMembers(claims)));
    }
    SortedMap<NodeId, Long> voters = node.directories().incarnations();
    return claims
        .directories()
        .conflictWith(it -> voters.getOrDefault(it, known.incarnationOf(it)))
        .map(voter -> new Refused(RefusalReason.WRONG_CLUSTER, otherDirectories(claims, voter)));
  }

  private String unknownNode(Claims claims) {
    return "node "
        + Integer.toUnsignedString(claims.from())
        + " is not in the member list of node "
        + self
        + ", which was first started with "
        + node.firstMembers()
        + (claims.firstMembers().isEmpty()
            ? ""
            : ", but the other side has " + claims.firstMembers())
        + REMEDY;
  }

  private String otherMembers(Claims claims) {
    String own =
        node.firstMembers().isEmpty()
            ? " was first started as a joining node"
            : " was first started with the members " + node.firstMembers();
    return "node "
        + self
        + own
        + ", node "
        + claims.from()
        + " with the members "
        + claims.firstMembers()
        + REMEDY;
  }

  private String otherDirectories(Claims claims, NodeId voter) {
    return "nodes "
        + self
        + " and "
        + claims.from()
        + " belong to different clusters with the same name: they know different data directories of node "
        + voter
        + MIXED_UP;
  }

  private String otherId(Claims claims, long id) {
    return "nodes "
        + self
        + " and "
        + claims.from()
        + " belong to different clusters with the same name: the ids of their clusters are "
        + HexFormat.of().toHexDigits(id)
        + " and "
        + HexFormat.of().toHexDigits(claims.clusterId())
        + MIXED_UP;
  }
}
