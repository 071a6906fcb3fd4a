package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.Greetings;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.node.identity.Statement;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.Statement.Reached;
import io.github.multipaxos.node.identity.Statement.Refused;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Greeting;
import io.github.multipaxos.spi.Meeting;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs this node's {@link Meeting} on one connection, and translates its greetings to frames and
 * back. It adds what only the wire has: the protocol version, the size of frames, and certificates.
 */
public final class WireHandshake {

  /** The connection on which a handshake runs. All calls but {@code execute} are on its thread. */
  public interface Owner extends Executor {
    /** Sends a frame. */
    void send(Frame frame);

    /** Called when the peer is accepted and durably stored, after this node's hello was sent. */
    void established(Peer peer);

    /**
     * Sends a refusal, and closes the connection.
     *
     * @param claimedId the node id in the hello of the peer; a valid id if the refusal is permanent
     */
    void refuse(int claimedId, Refusal refusal);

    /** Closes the connection, because the peer refuses this node. */
    void refusedByPeer(Refusal refusal);

    /** Closes the connection without a further frame. */
    void dismiss(String detail);
  }

  /**
   * The largest frame body in a handshake. It is large enough for a {@link Hello} with the longest
   * possible {@linkplain Boots boot history}.
   */
  public static final int MAX_BODY_BYTES = 8192;

  private final Local local;
  private final @Nullable NodeId target;
  private final Owner owner;
  private final Meeting meeting;
  private @Nullable X509Certificate certificate; // of the peer
  private @Nullable Hello theirs;
  private @Nullable Refusal ownRefusal;
  private RefusalReason theirReason = RefusalReason.UNSPECIFIED;

  /**
   * Creates the handshake of a new connection.
   *
   * @param target the node to which this one has opened the connection; null if it has accepted it
   */
  public WireHandshake(Local local, @Nullable NodeId target, Owner owner) {
    this.local = local;
    this.target = target;
    this.owner = owner;
    Frames frames = new Frames();
    this.meeting =
        target == null ? local.handshake().answer(frames) : local.handshake().call(target, frames);
  }

  /**
   * Sets the certificate of the peer, which TLS has verified. Called only on TLS connections,
   * before any frame is exchanged. Returns a refusal if the certificate has expired or, on an
   * outbound connection, does not belong to the dialled node. Expiry is checked here because TLS
   * skips that check when a peer resumes an earlier session.
   */
  public Optional<Refusal> authenticate(X509Certificate presented, Instant now) {
    certificate = presented;
    if (presented.getNotAfter().toInstant().isBefore(now)) {
      return refuse(
          RefusalReason.WRONG_CERTIFICATE,
          "the certificate of the other side has expired; replace it, or check the clocks");
    }
    return target == null ? Optional.empty() : checkCertificate(target.value());
  }

  /** Returns the refusal to send when one node uses TLS and the other does not. */
  public Refusal encryptionDiffers() {
    String difference = local.names().isPresent() ? " uses TLS" : " does not use TLS";
    return new Refusal(
        RefusalReason.ENCRYPTION_DIFFERS,
        "node "
            + local.node()
            + difference
            + ", unlike the other side; start all members with TLS, or none");
  }

  /** Sends this node's hello on an outbound connection. */
  public void begin() {
    meeting.begin();
  }

  /**
   * Handles a frame that arrives before the connection is established, or a keep-alive frame. The
   * peer must not send Paxos messages while this node writes its identity to disk.
   *
   * @throws MalformedFrameException if the frame is not valid at this point
   */
  public void receive(Frame frame) throws MalformedFrameException {
    if (frame instanceof Refusal refusal) {
      theirReason = refusal.reason();
      meeting.receive(Greetings.of(new Refused(refusal.reason(), refusal.detail())));
    } else if (theirs == null && frame instanceof Hello hello) {
      onHello(hello);
    } else if (theirs == null) {
      throw new MalformedFrameException("a first frame that is not a hello");
    } else if (frame instanceof Frame.Alive alive) {
      meeting.receive(Greetings.of(new Reached(alive.reached(), alive.clusterId())));
    } else {
      throw new MalformedFrameException("a message before the end of the handshake");
    }
  }

  private void onHello(Hello hello) throws MalformedFrameException {
    theirs = hello;
    if (isSupported(hello)) {
      meeting.receive(Greetings.of(hello.claims()));
    } else {
      owner.refuse(hello.from(), new Refusal(RefusalReason.UNSUPPORTED_VERSION, versions(hello)));
    }
  }

  /** Sends a keep-alive frame on an established connection. */
  public void keepAlive() {
    meeting.keepAlive();
  }

  /** See {@link Meeting#recheck}. */
  public void recheck() {
    meeting.recheck();
  }

  /** The connection as the meeting sees it. */
  private final class Frames implements Meeting.Connection {

    @Override
    public void send(Greeting greeting) {
      Statement statement = Greetings.read(greeting).orElseThrow();
      if (statement instanceof Claims claims) {
        owner.send(Hello.of(claims, local.maxFrameBytes()));
        if (target == null) {
          establish();
        }
      } else if (statement instanceof Refused refused) {
        ownRefusal = new Refusal(refused.reason(), refused.detail()); // sent by close
      } else {
        Reached reached = (Reached) statement;
        owner.send(new Frame.Alive(reached.position(), reached.clusterId()));
      }
    }

    @Override
    public void open(NodeId peer, String address) {
      if (target != null) { // the called node sends its hello first
        establish();
      }
    }

    @Override
    public void close(ConnectionProblem problem) {
      if (problem.kind() == ConnectionProblem.Kind.REFUSED_BY_PEER) {
        owner.refusedByPeer(new Refusal(theirReason, problem.reason()));
      } else if (ownRefusal != null) {
        owner.refuse(theirs().from(), ownRefusal);
      } else {
        owner.dismiss(problem.reason());
      }
    }

    @Override
    public void execute(Runnable task) {
      owner.execute(task);
    }

    @Override
    public Optional<String> authenticate(NodeId claimed) {
      return checkCertificate(theirs().from()).map(Refusal::detail);
    }

    @Override
    public boolean isActive(NodeId peer) {
      return local.isActive().test(peer);
    }
  }

  private Hello theirs() {
    return Objects.requireNonNull(theirs, "no hello has arrived");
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
        : refuse(RefusalReason.WRONG_CERTIFICATE, wrongCertificate(node));
  }

  private String wrongCertificate(int id) {
    String node = Integer.toUnsignedString(id);
    String cluster = local.identity().cluster().name();
    return "the certificate of the other side does not belong to node "
        + node
        + " of cluster '"
        + cluster
        + "', it names "
        + (certificate == null ? "an unknown subject" : CertificateNames.describe(certificate))
        + "; give node "
        + node
        + " a certificate with the URI "
        + local.uriOf(id)
        + ", or check the addresses in the member lists. If the members have changed while node "
        + local.node()
        + " was away, and none that it knows is running, restart node "
        + local.node()
        + " with a member list of only itself and the members that were added";
  }

  private static boolean isSupported(Hello hello) {
    return hello.version() >= ProtocolVersion.OLDEST
        && hello.oldestVersion() <= ProtocolVersion.NEWEST
        && hello.oldestVersion() <= hello.version();
  }

  private void establish() {
    Hello hello = theirs();
    int theirMaxBytes =
        hello.maxFrameBytes() < 0 ? Integer.MAX_VALUE : hello.maxFrameBytes(); // unsigned
    owner.established(
        new Peer(
            new Identity(
                local.identity().cluster(),
                NodeId.of(hello.from()),
                hello.incarnation(),
                hello.boots(),
                hello.opened()),
            Math.min(local.maxFrameBytes(), theirMaxBytes),
            hello.address()));
  }

  private static Optional<Refusal> refuse(RefusalReason reason, String detail) {
    return Optional.of(new Refusal(reason, detail));
  }

  private String versions(Hello hello) {
    return "node "
        + local.node()
        + " supports protocol versions "
        + ProtocolVersion.OLDEST
        + " to "
        + ProtocolVersion.NEWEST
        + ", the other side "
        + Integer.toUnsignedString(hello.oldestVersion())
        + " to "
        + Integer.toUnsignedString(hello.version())
        + (hello.version() < ProtocolVersion.OLDEST
            ? "; stop all members, and start them with the release of node "
                + local.node()
                + ". To upgrade member by member, go to the release 6a99f207 first"
            : "; check that all nodes run compatible releases");
  }
}
