package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.Statement.Claims;
import io.github.multipaxos.node.identity.Statement.Reached;
import io.github.multipaxos.node.identity.Statement.Refused;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.spi.Greeting;
import io.github.multipaxos.spi.Meeting;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The order of a handshake on one connection. The caller sends its claims. The called node checks
 * them, stores the caller, and answers with its own, which the caller checks and stores in turn.
 * {@link HandshakeRules} makes the decisions.
 */
final class RuledMeeting implements Meeting {

  private enum Stage {
    NEW,
    STORING,
    OPEN,
    OVER
  }

  private final HandshakeRules rules;
  private final @Nullable NodeId target; // null if the peer has called
  private final Connection connection;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.NEW);
  private volatile @Nullable Claims accepted;
  private volatile long toldId; // the id of the cluster that this node, as the caller, has named

  RuledMeeting(HandshakeRules rules, @Nullable NodeId target, Connection connection) {
    this.rules = rules;
    this.target = target;
    this.connection = connection;
  }

  @Override
  public void begin() {
    if (target != null) {
      Claims claims = rules.claimsFor(target);
      toldId = claims.clusterId();
      send(claims);
    }
  }

  @Override
  public void receive(Greeting greeting) {
    Statement statement;
    try {
      statement = Greetings.read(greeting).orElse(null);
    } catch (IllegalArgumentException e) {
      refuseBytes("bytes that are no greeting (" + e.getMessage() + ")");
      return;
    }
    Claims peer = accepted;
    if (statement instanceof Refused refused) {
      onRefused(refused);
    } else if (statement instanceof Claims claims) {
      onClaims(claims);
    } else if (stage.get() == Stage.NEW) {
      refuseBytes("a first greeting that does not say who it is");
    } else if (statement instanceof Reached reached && peer != null && isOpen()) {
      rules.onReached(peer, reached);
    }
  }

  private void onClaims(Claims claims) {
    if (!stage.compareAndSet(Stage.NEW, Stage.STORING)) {
      refuseBytes("its first greeting twice");
      return;
    }
    Optional<Refused> refusal;
    // No other peer is checked between the comparison with the notes and their change.
    synchronized (rules) {
      refusal = rules.check(claims, target, connection);
      if (refusal.isEmpty()) {
        Identity peer = rules.accept(claims);
        Claims reply = target == null ? rules.claimsFor(peer.node()) : null;
        accepted = claims;
        rules.store(peer, () -> connection.execute(() -> open(peer.node(), claims, reply)));
      }
    }
    refusal.ifPresent(this::refuse);
  }

  /** Runs when the peer is durably stored (rule N2). A reply therefore confirms the caller. */
  private void open(NodeId peer, Claims claims, @Nullable Claims reply) {
    if (!stage.compareAndSet(Stage.STORING, Stage.OPEN)) {
      return;
    }
    rules.presentLaterIds(); // this node may have adopted the id of this peer
    if (reply == null) {
      connection.report(() -> rules.onConfirmed(peer));
    }
    connection.open(peer, claims.address()); // first, since messages follow the reply at once
    if (reply != null) {
      send(reply);
    }
  }

  private void refuse(Refused refusal) {
    if (end()) {
      send(refusal);
      connection.close(new ConnectionProblem(Kind.REFUSED, refusal.detail()));
    }
  }

  private void refuseBytes(String what) {
    if (end()) {
      connection.close(
          new ConnectionProblem(
              Kind.REFUSED,
              "the other side sent "
                  + what
                  + "; check which program uses its address, and that the transport passes on"
                  + " each greeting once and unchanged"));
    }
  }

  /** Believes a refusal only from the address that this node has called: any program can call. */
  private void onRefused(Refused refused) {
    if (!end()) {
      return;
    }
    NodeId called = target;
    Refused judged = called == null ? refused : rules.onRefused(called, refused);
    if (called != null && judged.reason().isPermanent()) {
      connection.report(() -> rules.onRejected(called, judged.detail()));
    }
    connection.close(new ConnectionProblem(Kind.REFUSED_BY_PEER, judged.detail()));
  }

  @Override
  public void keepAlive() {
    if (isOpen()) {
      send(rules.reached());
    }
  }

  /**
   * A peer that is too old learns the reason when it calls again, and is refused. Another one
   * learns the id that the new configuration has given this node.
   */
  @Override
  public void recheck() {
    Claims peer = accepted;
    Optional<Refused> tooOld =
        peer != null && isOpen() ? rules.checkVersions(peer) : Optional.empty();
    if (tooOld.isPresent() && end()) {
      connection.close(new ConnectionProblem(Kind.REFUSED, tooOld.get().detail()));
    } else if (target != null && isOpen()) {
      tellNewId();
    }
  }

  private void tellNewId() {
    Reached reached = rules.reached();
    if (reached.clusterId() != toldId) {
      toldId = reached.clusterId();
      send(reached);
      rules.presentLaterIds();
    }
  }

  private boolean isOpen() {
    return stage.get() == Stage.OPEN;
  }

  /** Ends the meeting, and returns whether it was still going on. */
  private boolean end() {
    return stage.getAndSet(Stage.OVER) != Stage.OVER;
  }

  private void send(Statement statement) {
    connection.send(Greetings.of(statement));
  }
}
