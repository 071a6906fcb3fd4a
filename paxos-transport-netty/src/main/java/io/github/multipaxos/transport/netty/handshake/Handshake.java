package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.tls.CertificateNames;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.Refusal.Reason;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs this node's side of the handshake on one connection. The node that opens the connection
 * sends the first frame, see {@link #opening}. Each node passes the first frame that it receives to
 * {@link #receive}, and acts on the outcome. Both nodes run the same checks on each other.
 */
public final class Handshake {

  /**
   * The largest frame body in a handshake. It is large enough for a {@link Hello} with the longest
   * possible {@linkplain Boots boot history}.
   */
  public static final int MAX_BODY_BYTES = 8192;

  private final Local local;
  private final KnownPeers known;
  private final @Nullable NodeId target;
  private @Nullable X509Certificate certificate; // of the peer

  private Handshake(Local local, KnownPeers known, @Nullable NodeId target) {
    this.local = local;
    this.known = known;
    this.target = target;
  }

  /** Returns the handshake of a connection that this node opens to {@code target}. */
  public static Handshake outbound(Local local, KnownPeers known, NodeId target) {
    return new Handshake(local, known, target);
  }

  /** Returns the handshake of a connection that this node accepted from an unknown node. */
  public static Handshake inbound(Local local, KnownPeers known) {
    return new Handshake(local, known, null);
  }

  /**
   * Sets the certificate of the peer, which TLS has verified. Called only on TLS connections,
   * before any frame is exchanged. Returns a refusal if the certificate has expired or, on an
   * outbound connection, does not belong to the dialled node. Expiry is checked here because TLS
   * skips that check when a peer resumes an earlier session.
   */
  public Optional<Refusal> authenticate(X509Certificate presented) {
    certificate = presented;
    if (presented.getNotAfter().toInstant().isBefore(Instant.now())) {
      return refuse(
          Reason.WRONG_CERTIFICATE,
          "the certificate of the other side has expired; replace it, or check the clocks");
    }
    return target == null ? Optional.empty() : checkCertificate(target.value());
  }

  /** Returns the refusal to send when one node uses TLS and the other does not. */
  public Refusal encryptionDiffers() {
    String difference = local.names().isPresent() ? " uses TLS" : " does not use TLS";
    return new Refusal(
        Reason.ENCRYPTION_DIFFERS,
        "node "
            + local.node()
            + difference
            + ", unlike the other side; start all members with TLS, or none");
  }

  /** Returns this node's hello on an outbound connection; empty on an inbound one. */
  public Optional<Frame> opening() {
    return Optional.ofNullable(target).map(this::hello);
  }

  private Frame hello(NodeId to) {
    List<Long> bootIds = local.identity().boots().bootIds();
    return new Hello(
        local.version(),
        ProtocolVersion.OLDEST,
        local.identity().cluster().name(),
        local.node().value(),
        to.value(),
        local.identity().incarnation(),
        local.identity().boot(),
        bootIds.get(0),
        local.maxFrameBytes(),
        local.members().stream().map(NodeId::value).toList(),
        bootIds.subList(1, bootIds.size()),
        known.incarnationOf(to),
        local.identity().opened(),
        local.address(),
        local.supported(),
        local.directories().get(),
        local.clusterId().getAsLong());
  }

  /**
   * Handles the first frame from the peer.
   *
   * @throws MalformedFrameException if it is neither a hello nor a refusal
   */
  public HandshakeResult receive(Frame first) throws MalformedFrameException {
    if (first instanceof Refusal refusal) {
      return new HandshakeResult.RefusedByPeer(judge(refusal));
    }
    if (!(first instanceof Hello hello)) {
      throw new MalformedFrameException("a first frame that is not a hello");
    }
    Optional<Refusal> refusal = check(hello);
    if (refusal.isPresent()) {
      return refused(hello, refusal.get());
    }
    Peer peer = peer(hello);
    Optional<Refusal> amnesia = known.check(peer);
    if (amnesia.isPresent()) {
      return refused(hello, amnesia.get());
    }
    local.presented().accept(peer.node(), hello.clusterId());
    return new HandshakeResult.Established(
        peer, target == null ? Optional.of(hello(peer.node())) : Optional.empty());
  }

  /**
   * Makes a refusal temporary if it contradicts this node's configuration: the peer accepts the
   * named directory once it has learnt that configuration (rule N10).
   */
  private Refusal judge(Refusal refusal) {
    if (target == null || refusal.reason() != Reason.OTHER_INCARNATION || !known.isNamedVoter()) {
      return refusal;
    }
    return new Refusal(
        Reason.UNKNOWN_NODE,
        "node "
            + target
            + " has met another data directory under the id of node "
            + local.node()
            + " than the one that the configuration names, and refuses this node until it has"
            + " caught up; if this lasts, check that it reaches the other members, and that no"
            + " node of another cluster has its address in a member list");
  }

  private static HandshakeResult refused(Hello hello, Refusal refusal) {
    return new HandshakeResult.RefusedLocally(hello.from(), refusal);
  }

  /**
   * Writes the identity of {@code peer} to disk, and runs {@code then} once it is durable (rule
   * N2). This node must not answer the peer's hello or send it messages until the identity is
   * durable.
   */
  public void persistIdentity(Peer peer, Runnable then) {
    known.persist(peer, then);
  }

  /**
   * Handles a refusal by the peer. If the peer rejects this node's data directory as an outdated or
   * cloned copy, this node persists the rejection (rule N3). The peer recognizes an outdated copy
   * by its low boot count, and each restart increments that count. If this node forgot the
   * rejection, the peer could therefore accept the copy after enough restarts. A refusal on an
   * inbound connection is not persisted, because any program may have sent it.
   */
  public void refusedByPeer(Refusal refusal) {
    if (target != null && refusal.reason().isCopy()) {
      known.reject();
    }
  }

  /** Returns the keep-alive frame to send on an idle connection. */
  public Frame alive() {
    return new Frame.Alive(known.position());
  }

  /**
   * Records the log position that {@code peer} reports in a keep-alive frame: its highest durable
   * ballot and slot.
   */
  public void receiveAlive(Peer peer, Frame.Alive alive) {
    known.recordPosition(peer, alive.reached());
  }

  /**
   * Returns a refusal if the hello shows that the nodes must not exchange messages. The cluster
   * name is checked before the node ids, because node ids of different clusters cannot be compared.
   */
  private Optional<Refusal> check(Hello hello) {
    if (!isSupported(hello)) {
      return refuse(Reason.UNSUPPORTED_VERSION, versions(hello));
    }
    if (!hello.cluster().equals(local.identity().cluster().name())) {
      return refuse(Reason.WRONG_CLUSTER, clusters(hello));
    }
    Optional<Refusal> impostor = checkCertificate(hello.from());
    if (impostor.isPresent()) {
      return impostor;
    }
    if (hello.from() == local.node().value()) {
      return refuse(Reason.OWN_ID, ownId());
    }
    if (hello.to() != local.node().value() || isNotTarget(hello)) {
      return refuse(Reason.WRONG_TARGET, wrongTarget(hello));
    }
    known.reportIfMistaken(hello, local.identity().incarnation());
    if (hello.knownIncarnation() != 0
        && hello.knownIncarnation() != local.identity().incarnation()) {
      return refuse(Reason.STRANGER, otherDirectory(hello));
    }
    return new ClusterCheck(local, known).check(hello).or(() -> checkVersions(hello));
  }

  private Optional<Refusal> checkVersions(Hello hello) {
    return hello
        .supported()
        .whyTooOld(NodeId.of(hello.from()), local.used().get())
        .map(detail -> new Refusal(Reason.TOO_OLD, detail));
  }

  /**
   * Returns a refusal if this node uses TLS and the peer's certificate does not belong to {@code
   * node}.
   */
  private Optional<Refusal> checkCertificate(int node) {
    boolean isNamed =
        local.names().isEmpty()
            || (certificate != null
                && node > 0
                && local.names().get().test(certificate, NodeId.of(node)));
    return isNamed
        ? Optional.empty()
        : refuse(Reason.WRONG_CERTIFICATE, wrongCertificate(Integer.toUnsignedString(node)));
  }

  private String wrongCertificate(String node) {
    String cluster = local.identity().cluster().name();
    return "the certificate of the other side does not belong to node "
        + node
        + " of cluster '"
        + cluster
        + "', it names "
        + (certificate == null ? "an unknown subject" : CertificateNames.describe(certificate))
        + "; give node "
        + node
        + " a certificate with the URI paxos://"
        + cluster
        + "/"
        + node
        + ", or check the addresses in the member lists. If it became a member while node "
        + local.node()
        + " was away, restart node "
        + local.node()
        + " with a member list of only itself and the members that were added";
  }

  private boolean isSupported(Hello hello) {
    return hello.version() >= ProtocolVersion.OLDEST
        && hello.oldestVersion() <= local.version()
        && hello.oldestVersion() <= hello.version();
  }

  private boolean isNotTarget(Hello hello) {
    return target != null && target.value() != hello.from();
  }

  private Peer peer(Hello hello) throws MalformedFrameException {
    int theirMaxBytes =
        hello.maxFrameBytes() < 0 ? Integer.MAX_VALUE : hello.maxFrameBytes(); // unsigned
    return new Peer(
        new Identity(
            local.identity().cluster(),
            NodeId.of(hello.from()),
            hello.incarnation(),
            boots(hello),
            hello.opened()),
        Math.min(local.version(), hello.version()),
        Math.min(local.maxFrameBytes(), theirMaxBytes),
        hello.address(),
        hello.supported());
  }

  private static Boots boots(Hello hello) throws MalformedFrameException {
    List<Long> bootIds = new ArrayList<>(List.of(hello.bootId()));
    bootIds.addAll(hello.earlierBootIds());
    if (bootIds.size() > hello.boot()) {
      throw new MalformedFrameException("a hello with more boot ids than boots");
    }
    return new Boots(
        hello.boot(), bootIds.subList(0, Math.min(bootIds.size(), Boots.MAX_BOOT_IDS)));
  }

  private static Optional<Refusal> refuse(Reason reason, String detail) {
    return Optional.of(new Refusal(reason, detail));
  }

  private String versions(Hello hello) {
    return "node "
        + local.node()
        + " supports protocol versions "
        + ProtocolVersion.OLDEST
        + " to "
        + local.version()
        + ", the other side "
        + Integer.toUnsignedString(hello.oldestVersion())
        + " to "
        + Integer.toUnsignedString(hello.version())
        + "; check that all nodes run compatible releases";
  }

  private String clusters(Hello hello) {
    return "node "
        + local.node()
        + " belongs to cluster '"
        + local.identity().cluster()
        + "', the other side to cluster '"
        + hello.cluster()
        + "'; check the cluster names, and that no address is in the member lists of both. If one"
        + " cluster continues the other after the loss of its quorum, leave the old members stopped";
  }

  private String ownId() {
    return "both sides are node "
        + local.node()
        + "; check that only one process is started with this id, and that no other member's"
        + " address in the member list leads to this node";
  }

  private String wrongTarget(Hello hello) {
    return target == null
        ? "this is node "
            + local.node()
            + ", but the connection was meant for node "
            + Integer.toUnsignedString(hello.to())
            + "; check the ids and the addresses in the member list of node "
            + Integer.toUnsignedString(hello.from())
        : "the connection was meant for node "
            + target
            + ", but node "
            + Integer.toUnsignedString(hello.from())
            + " answered; check the ids and the addresses in the member list of node "
            + local.node();
  }

  /**
   * Returns the refusal text for a peer that has recorded a different data directory under this
   * node's id (rule N7).
   */
  private String otherDirectory(Hello hello) {
    String caller = "node " + Integer.toUnsignedString(hello.from());
    return caller
        + " knows another data directory (incarnation "
        + Long.toHexString(hello.knownIncarnation())
        + ") of node "
        + local.node()
        + " than the one at this address (incarnation "
        + Long.toHexString(local.identity().incarnation())
        + "); if this is another cluster with the same name, check the addresses in the member"
        + " lists, otherwise start node "
        + local.node()
        + " with its own data directory. If that is lost, replace the member by one with a new id";
  }
}
