package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.Statement.Reached;
import io.github.multipaxos.node.identity.Statement.Refused;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.Meeting;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides what this node says in a handshake, whom it refuses, and what an answer means to it. Both
 * nodes run the same checks on each other, whatever their transport is.
 */
final class HandshakeRules extends Handshake {

  /** The id of a replica is its generation times this, plus the id of its host. */
  private static final int HOSTS = 10_000;

  private final Identity self;
  private final String address;
  private final LocalNode node;
  private final PeerMemory peers;
  private final KnownPeers known;
  private final ClusterCheck cluster;
  private final MachineKind kind;

  /** The ids that peers have got since their handshakes, until this node has the same. */
  private final Map<NodeId, Long> laterIds = new ConcurrentSkipListMap<>();

  /** Takes the arguments of {@link Transport.Receiver#handshake}, and that receiver. */
  HandshakeRules(Identity self, String address, PeerMemory peers, LocalNode node) {
    this.self = self;
    this.address = Objects.requireNonNull(address, "address");
    this.node = node;
    this.peers = Objects.requireNonNull(peers, "peers");
    this.known = new KnownPeers(self.node(), peers);
    this.cluster = new ClusterCheck(self.node(), node, known);
    this.kind = peers instanceof NamedDirectories own ? own.kind() : MachineKind.UNKNOWN;
  }

  @Override
  public Meeting call(NodeId peer, Meeting.Connection connection) {
    return meeting(Objects.requireNonNull(peer, "peer"), connection);
  }

  @Override
  public Meeting answer(Meeting.Connection connection) {
    return meeting(null, connection);
  }

  private Meeting meeting(@Nullable NodeId target, Meeting.Connection connection) {
    return new RuledMeeting(this, target, Objects.requireNonNull(connection, "connection"));
  }

  LocalNode node() {
    return node;
  }

  Claims claimsFor(NodeId peer) {
    return new Claims(
        self.cluster().name(),
        self.node().value(),
        peer.value(),
        self.incarnation(),
        self.boots(),
        self.opened(),
        known.incarnationOf(peer),
        node.firstMembers(),
        node.directories(),
        node.clusterId(),
        node.supported(),
        address,
        kind.words());
  }

  /**
   * Returns a refusal if the nodes must not exchange messages. The cluster name is checked before
   * the node ids, because node ids of different clusters cannot be compared.
   */
  Optional<Refused> check(Claims claims, @Nullable NodeId target, Meeting.Connection connection) {
    if (!claims.cluster().equals(self.cluster().name())) {
      return refuse(RefusalReason.WRONG_CLUSTER, clusters(claims));
    }
    Optional<String> impostor = connection.authenticate(NodeId.of(Math.max(0, claims.from())));
    if (impostor.isPresent()) {
      return refuse(RefusalReason.WRONG_CERTIFICATE, impostor.get());
    }
    if (claims.from() == self.node().value()) {
      return refuse(RefusalReason.OWN_ID, ownId());
    }
    if (isForLaterReplica(claims)) {
      reportIfMistaken(claims); // a host without its volume forgets that it was restored
    }
    if (claims.to() != self.node().value() || (target != null && target.value() != claims.from())) {
      return refuse(RefusalReason.WRONG_TARGET, wrongTarget(claims, target));
    }
    reportIfMistaken(claims);
    if (claims.knownIncarnation() != 0 && claims.knownIncarnation() != self.incarnation()) {
      return refuse(RefusalReason.STRANGER, otherDirectory(claims));
    }
    return cluster
        .check(claims)
        .or(() -> checkVersions(claims))
        .or(() -> known.check(identityOf(claims)))
        .or(() -> checkProcess(identityOf(claims), connection))
        .or(() -> checkKind(claims));
  }

  /**
   * Refuses a peer whose commands would stop this node (rule N15). The refusal is not permanent,
   * because neither node knows which of them is set up wrongly. This is the last check, so that a
   * stranger with the id of a member cannot have the messages of that member ignored.
   */
  private Optional<Refused> checkKind(Claims claims) {
    MachineKind theirs = new MachineKind(claims.kind());
    boolean isOther = kind.conflictsWith(theirs);
    if (peers instanceof NamedDirectories own) {
      own.onKind(NodeId.of(claims.from()), isOther);
    }
    return isOther ? refuse(RefusalReason.OTHER_KIND, otherKind(claims, theirs)) : Optional.empty();
  }

  /**
   * Tells the node if the sender has met another directory under this node's id, or has never met
   * this node but names another one in its configuration (rule N13).
   */
  private void reportIfMistaken(Claims claims) {
    long expected =
        claims.knownIncarnation() != 0
            ? claims.knownIncarnation()
            : claims.directories().incarnations().getOrDefault(NodeId.of(claims.to()), 0L);
    if (claims.from() > 0 && expected != 0 && expected != self.incarnation()) {
      node.mistaken(
          NodeId.of(claims.from()), expected, claims.firstMembers(), claims.directories());
    }
  }

  /** Returns a refusal if the peer lacks the level or command version in use (rule M11). */
  Optional<Refused> checkVersions(Claims claims) {
    return claims
        .supported()
        .whyTooOld(NodeId.of(claims.from()), node.used())
        .map(detail -> new Refused(RefusalReason.TOO_OLD, detail))
        .or(() -> checkLowestLevel(claims));
  }

  /**
   * Refuses a peer that would stop when this node raises the level (rule M12). The refusal is not
   * permanent, so the members of that release go on serving while they have a quorum.
   */
  private Optional<Refused> checkLowestLevel(Claims claims) {
    int level = claims.supported().level();
    return level >= Math.min(LevelRules.SERVED, node.supported().level())
        ? Optional.empty()
        : refuse(
            RefusalReason.UNSUPPORTED_VERSION,
            ("the release of node %d ends with level %d, and that of node %s needs level %d; stop"
                    + " all members, and start them with the release of node %3$s")
                .formatted(claims.from(), level, self.node(), LevelRules.SERVED));
  }

  /**
   * Refuses a peer whose id is in use by another connected process. The refusal is not permanent,
   * because the apparent duplicate may be the peer's own connection from before a restart.
   */
  private Optional<Refused> checkProcess(Identity peer, Meeting.Connection connection) {
    return known.hasOtherProcess(peer) && connection.isActive(peer.node())
        ? refuse(
            RefusalReason.DUPLICATE_ID,
            "another process is connected as node "
                + peer.node()
                + "; check that only one process runs with this id, and that its data directory was not"
                + " copied")
        : Optional.empty();
  }

  /** Takes a peer that has passed the checks. A joining node may adopt the id of its cluster. */
  Identity accept(Claims claims) {
    laterIds.remove(NodeId.of(claims.from()));
    node.presented(NodeId.of(claims.from()), claims.clusterId());
    // A peer that is no voter names the nodes that it has merely met, but not itself (rule N9).
    Map<NodeId, Long> named = claims.directories().incarnations();
    if (Objects.equals(named.get(NodeId.of(claims.from())), claims.incarnation())
        && Objects.equals(named.get(self.node()), self.incarnation())) {
      node.namedBy(NodeId.of(claims.from()));
    }
    if (peers instanceof NamedDirectories own) {
      own.onGreeted(NodeId.of(claims.from()), claims.supported());
    }
    return identityOf(claims);
  }

  void store(Identity peer, Runnable whenDurable) {
    known.persist(peer, whenDurable);
  }

  private Identity identityOf(Claims claims) {
    return new Identity(
        self.cluster(),
        NodeId.of(claims.from()),
        claims.incarnation(),
        claims.boots(),
        claims.opened());
  }

  Reached reached() {
    return new Reached(node.position(), node.clusterId());
  }

  synchronized void onReached(Claims peer, Reached reached) {
    known.recordPosition(identityOf(peer), reached.position());
    if (reached.clusterId() != peer.clusterId() && reached.clusterId() != 0) {
      laterIds.put(NodeId.of(peer.from()), reached.clusterId());
      presentLaterIds();
    }
  }

  /**
   * Tells the node which peers have got its own id since their handshakes (rule N11). A node
   * without an id hears nothing: it could not store one before the peer's next message, and would
   * stop taking the state with which it has begun.
   */
  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the map is concurrent
  void presentLaterIds() {
    for (NodeId peer : laterIds.keySet()) {
      long id = node.clusterId();
      if (laterIds.remove(peer, id)) {
        node.presented(peer, id);
      }
    }
  }

  void onConfirmed(NodeId peer) {
    node.confirmed(peer);
  }

  void onRejected(NodeId peer, String detail) {
    node.rejected(peer, detail);
  }

  /**
   * Returns what the refusal by a called node means. It is temporary if it contradicts this node's
   * configuration: the peer accepts the named directory once it has learnt that configuration (rule
   * N10).
   *
   * <p>The rejection of a copy is stored (rule N3). The peer recognizes an outdated copy by its low
   * boot count, and each restart increments that count. If this node forgot the rejection, the peer
   * could therefore accept the copy after enough restarts.
   */
  Refused onRefused(NodeId target, Refused refusal) {
    if (refusal.reason().isCopy()) {
      known.reject();
    }
    if (refusal.reason() != RefusalReason.OTHER_INCARNATION || !node.isNamedVoter()) {
      return refusal;
    }
    return new Refused(
        RefusalReason.UNKNOWN_NODE,
        "node "
            + target
            + " has met another data directory under the id of node "
            + self.node()
            + " than the one that the configuration names, and refuses this node until it has"
            + " caught up; if this lasts, check that it reaches the other members, and that no"
            + " node of another cluster has its address in a member list");
  }

  private static Optional<Refused> refuse(RefusalReason reason, String detail) {
    return Optional.of(new Refused(reason, detail));
  }

  private String clusters(Claims claims) {
    return "node "
        + self.node()
        + " belongs to cluster '"
        + self.cluster()
        + "', the other side to cluster '"
        + claims.cluster()
        + "'; check the cluster names, and that no address is in the member lists of both. If one"
        + " cluster continues the other after the loss of its quorum, leave the old members stopped";
  }

  private String otherKind(Claims claims, MachineKind theirs) {
    return "node "
        + claims.from()
        + " runs another kind of state machine: it was started with "
        + theirs.describe()
        + ", but node "
        + self.node()
        + " with "
        + kind.describe()
        + "; start all members with the state machine and the codec of the cluster. A class that"
        + " wraps or converts the other kind on purpose must return the wrapped state machine from"
        + " innermost() (docs/use/plain.md)";
  }

  private String ownId() {
    return "both sides are node "
        + self.node()
        + "; check that only one process is started with this id, and that no other member's"
        + " address in the member list leads to this node";
  }

  private boolean isForLaterReplica(Claims claims) {
    return claims.to() > self.node().value() && claims.to() % HOSTS == self.node().value();
  }

  private String wrongTarget(Claims claims, @Nullable NodeId target) {
    return target == null
        ? "this is node "
            + self.node()
            + ", but the connection was meant for node "
            + Integer.toUnsignedString(claims.to())
            + ";"
            + likelyCause(claims)
            + " check the ids and the addresses in the member list of node "
            + Integer.toUnsignedString(claims.from())
        : "the connection was meant for node "
            + target
            + ", but node "
            + Integer.toUnsignedString(claims.from())
            + " answered; check the ids and the addresses in the member list of node "
            + self.node();
  }

  /** Names the two wrong targets that occur although the member list of the caller is right. */
  private String likelyCause(Claims claims) {
    if (isForLaterReplica(claims)) {
      return (" a host that is being added takes that id by itself. If host %s was a member, has"
              + " lost its data, and is in no fleet, replace it by a host with a new id. Otherwise, if"
              + " this goes on,")
          .formatted(self.node());
    }
    return claims.to() > 0 && claims.to() % HOSTS < self.node().value()
        ? " if this node replaces that one at its address, request the replacement on a member."
            + " Otherwise,"
        : "";
  }

  /**
   * Returns the refusal text for a peer that has recorded a different data directory under this
   * node's id (rule N7).
   */
  private String otherDirectory(Claims claims) {
    String caller = "node " + Integer.toUnsignedString(claims.from());
    return caller
        + " knows another data directory (incarnation "
        + Long.toHexString(claims.knownIncarnation())
        + ") of node "
        + self.node()
        + " than the one at this address (incarnation "
        + Long.toHexString(self.incarnation())
        + "); if this is another cluster with the same name, check the addresses in the member"
        + " lists. Otherwise one of the two nodes runs on the wrong data directory, usually one without data, and needs"
        + " its own. If that is lost, replace the member by one with a new id";
  }
}
