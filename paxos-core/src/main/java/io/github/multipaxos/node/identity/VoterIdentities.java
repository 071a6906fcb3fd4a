package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Knows the data directories of the voters, and whether this node is one of them. Thread-safe. */
public final class VoterIdentities {

  /**
   * The exclusive upper bound on the ids of the peers whose data directories a joining node lists
   * in its handshake. The bound keeps the handshake small.
   */
  private static final int NAMED_IDS = 64;

  private final Identity self;
  private final SortedSet<NodeId> firstMembers;
  private final PeerMemory peers;
  private final KnownCluster cluster;
  private final Supplier<ClusterConfiguration> current;

  /**
   * Creates the view of a node whose log is open.
   *
   * @param current returns the latest configuration that the node has entered since its start
   */
  public VoterIdentities(
      Identity self,
      SortedSet<NodeId> firstMembers,
      PeerMemory peers,
      KnownCluster cluster,
      Supplier<ClusterConfiguration> current) {
    this.self = self;
    this.firstMembers = firstMembers;
    this.peers = peers;
    this.cluster = cluster;
    this.current = current;
  }

  /**
   * Returns the initial members of the cluster; empty if this node joined later. Called by any
   * thread.
   */
  public SortedSet<NodeId> firstMembers() {
    return firstMembers;
  }

  /**
   * Returns the ids of the voters' data directories, which handshakes compare to detect a node of
   * another cluster (rule N9). The ids come from the current configuration. This node adds the
   * directory ids that it learnt in earlier handshakes in two cases: all initial members have
   * {@linkplain VotingAdmission confirmed} its own directory, or it is joining and may have no
   * configuration yet. Called by any thread.
   */
  public VoterDirectories directories() {
    ClusterConfiguration configuration = current.get();
    SortedMap<NodeId, Long> incarnations = new TreeMap<>();
    boolean namesWhomItMet = firstMembers.isEmpty() && !configuration.isVoter(self.node());
    if (namesWhomItMet) {
      for (int id = 1; id < Math.min(self.node().value(), NAMED_IDS); id++) {
        peers
            .of(NodeId.of(id))
            .ifPresent(recorded -> incarnations.put(recorded.node(), recorded.incarnation()));
      }
    }
    for (var entry : configuration.members().entrySet()) {
      NodeId node = entry.getKey();
      long incarnation = entry.getValue().incarnation();
      if (incarnation == 0 && isConfirmed() && firstMembers.contains(node)) {
        incarnation = incarnationOf(node);
      }
      if (incarnation != 0) {
        incarnations.put(node, incarnation);
      }
    }
    if (namesWhomItMet) {
      incarnations.remove(self.node()); // a demoted voter must not pass for a voter (rule N12)
    }
    return new VoterDirectories(incarnations);
  }

  private boolean isConfirmed() {
    return peers.isAdmitted() || firstMembers.size() == 1;
  }

  /**
   * Returns whether this node must stop after {@code peer} has permanently rejected it. A voter
   * ignores a rejection by a non-voter, because the non-voter may come from another cluster with
   * the same node ids (rule N9). A node whose data directory was found to be a copy always stops.
   */
  public boolean mustStopFor(NodeId peer) {
    ClusterConfiguration now = current.get();
    return peers.isRejected() || now.isVoter(peer) || !now.isVoter(self.node());
  }

  /**
   * Returns whether the configuration names this node's data directory as that of a voter (rule
   * N10). Holds from the first handshake after a start. Called by any thread.
   */
  public boolean isNamedVoter() {
    long incarnation = NamedDirectories.namedIn(cluster.configuration(), self.node());
    return incarnation != 0 && incarnation == self.incarnation();
  }

  private long incarnationOf(NodeId node) {
    return node.equals(self.node())
        ? self.incarnation()
        : peers.of(node).map(KnownPeer::incarnation).orElse(0L);
  }

  /**
   * Adds the data directory id (incarnation) of an initial member to its entry in a membership
   * request. Once the configuration holds this id, the member may vote without its peers confirming
   * the directory (rule N4), so it cannot get stuck waiting for a removed peer. The id is added
   * only after all peers have confirmed this node's own directory: by then, this node knows the
   * directory of every initial member that has voted.
   */
  public ConfiguredMember withDirectory(NodeId node, ConfiguredMember member) {
    boolean isUnnamed = member.kind() == Kind.VOTER && member.incarnation() == 0;
    return isUnnamed && isConfirmed() && cluster.configuration().isVoter(node)
        ? member.votingWith(incarnationOf(node))
        : member;
  }

  /** Lets the store delete the notes on removed members. */
  public void forget(Predicate<NodeId> isRemoved) {
    // A first member with a new directory must never be confirmed again (rule N4).
    peers.evict(
        it ->
            !it.equals(NodeId.NOBODY) // the id of the cluster
                && !firstMembers.contains(it)
                && isRemoved.test(it));
  }
}
