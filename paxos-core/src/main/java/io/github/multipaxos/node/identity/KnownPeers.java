package io.github.multipaxos.node.identity;

import io.github.multipaxos.model.Amnesia;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.Statement.Refused;
import io.github.multipaxos.spi.PeerMemory;
import java.util.Optional;

/**
 * Compares the identity of a peer with the one recorded for its node id, in a handshake and when a
 * relay introduces the peer. Refuses a peer whose data directory was replaced, rolled back or
 * cloned, because that peer may have forgotten its promises and votes (rule N3).
 *
 * <p>A refusal affects only one connection; the peer's next connection is checked independently. A
 * delayed greeting from before a peer's restart can therefore be refused without locking out the
 * restarted peer.
 */
public final class KnownPeers {

  private final NodeId self;
  private final PeerMemory memory;

  /** Creates an instance that uses the peer identities in {@code memory}. */
  public KnownPeers(NodeId self, PeerMemory memory) {
    this.self = self;
    this.memory = memory;
  }

  /**
   * Returns the incarnation (random id) of the data directory recorded for {@code node}; 0 if none
   * is known.
   */
  long incarnationOf(NodeId node) {
    return memory.of(node).map(KnownPeer::incarnation).orElse(0L);
  }

  /** Records durably that a peer has permanently rejected this node's data directory. */
  void reject() {
    memory.reject();
  }

  /** Returns a refusal if this node must not exchange messages with {@code peer}. */
  public Optional<Refused> check(Identity peer) {
    return memory
        .of(peer.node())
        .flatMap(
            recorded ->
                recorded
                    .amnesiaOf(peer)
                    .map(it -> new Refused(reasonOf(it), it.explain(self, recorded, peer))));
  }

  private static RefusalReason reasonOf(Amnesia amnesia) {
    return switch (amnesia) {
      case OTHER_DIRECTORY -> RefusalReason.OTHER_INCARNATION;
      case OLDER_DIRECTORY -> RefusalReason.LOWER_BOOT;
      case COPIED_DIRECTORY -> RefusalReason.COPIED_DIRECTORY;
      case DIVERGED_DIRECTORY -> RefusalReason.DIVERGED_DIRECTORY;
      case SHORTER_LOG -> RefusalReason.SHORTER_LOG;
    };
  }

  /** Returns whether another process than {@code peer} is recorded under its id. */
  boolean hasOtherProcess(Identity peer) {
    return memory.of(peer.node()).filter(it -> !it.isSameProcess(KnownPeer.of(peer))).isPresent();
  }

  /** Writes the identity of {@code peer} to disk, and runs {@code then} once it is durable. */
  public void persist(Identity peer, Runnable then) {
    KnownPeer presented = KnownPeer.of(peer);
    KnownPeer recorded = memory.of(peer.node()).filter(presented::isSameProcess).orElse(presented);
    memory.put(recorded, then);
  }

  /**
   * Records the {@linkplain LogPosition log position} of {@code peer} if it is higher than the
   * recorded one (rule N8).
   */
  void recordPosition(Identity peer, LogPosition reached) {
    memory
        .of(peer.node())
        .filter(recorded -> recorded.isSameProcess(KnownPeer.of(peer)))
        .filter(
            recorded ->
                recorded.reached().isBehind(reached) && !reached.isBehind(recorded.reached()))
        .ifPresent(recorded -> memory.put(recorded.withPosition(reached), () -> {}));
  }
}
