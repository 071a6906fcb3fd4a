package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Amnesia;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.Refusal.Reason;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the identity of a peer with the one recorded for its node id. Refuses a peer whose data
 * directory was replaced, rolled back or cloned, because that peer may have forgotten its promises
 * and votes (rule N3).
 *
 * <p>A refusal affects only one connection; the peer's next connection is checked independently. A
 * delayed hello from before a peer's restart can therefore be refused without locking out the
 * restarted peer.
 *
 * <p>Not thread-safe.
 */
public final class KnownPeers {

  private final NodeId self;
  private final PeerMemory memory;
  private final Predicate<NodeId> isActive;
  private final Executor callbackExecutor;
  private final Supplier<LogPosition> position;
  private Transport.@Nullable Receiver receiver;

  /**
   * Creates an instance that uses the peer identities in {@code memory}.
   *
   * @param self this node
   * @param memory the durable store of peer identities
   * @param isActive returns whether a connection with a given node exists and has received
   *     something recently
   * @param callbackExecutor runs the completion callbacks of disk writes on the thread that uses
   *     this object
   * @param position returns the position up to which this node's log is durable
   */
  public KnownPeers(
      NodeId self,
      PeerMemory memory,
      Predicate<NodeId> isActive,
      Executor callbackExecutor,
      Supplier<LogPosition> position) {
    this.self = self;
    this.memory = memory;
    this.isActive = isActive;
    this.callbackExecutor = callbackExecutor;
    this.position = position;
  }

  /**
   * Returns the incarnation (random id) of the data directory recorded for {@code node}; 0 if none
   * is known.
   */
  long incarnationOf(NodeId node) {
    return memory.of(node).map(KnownPeer::incarnation).orElse(0L);
  }

  /**
   * Sets the receiver that is told of peers that know another directory of this node, and is asked
   * whether the configuration names this one.
   */
  public void reportMistakesTo(Transport.Receiver receiver) {
    this.receiver = receiver;
  }

  /**
   * Tells the receiver if the sender has met another directory under this node's id, or has never
   * met this node but names another one in its configuration (rule N13).
   */
  void reportIfMistaken(Hello hello, long incarnation) {
    long expected =
        hello.knownIncarnation() != 0
            ? hello.knownIncarnation()
            : hello.directories().incarnations().getOrDefault(self, 0L);
    if (receiver != null && hello.from() > 0 && expected != 0 && expected != incarnation) {
      SortedSet<NodeId> firstMembers = new TreeSet<>();
      hello.members().forEach(id -> firstMembers.add(NodeId.of(id)));
      receiver.mistaken(NodeId.of(hello.from()), expected, firstMembers, hello.directories());
    }
  }

  /** Returns whether this node's configuration names its data directory (rule N10). */
  boolean isNamedVoter() {
    return receiver != null && receiver.isNamedVoter();
  }

  /** Records durably that a peer has permanently rejected this node's data directory. */
  void reject() {
    memory.reject();
  }

  /** Returns a refusal if this node must not exchange messages with {@code peer}. */
  Optional<Refusal> check(Peer peer) {
    return memory.of(peer.node()).flatMap(recorded -> compare(recorded, peer.identity()));
  }

  private Optional<Refusal> compare(KnownPeer recorded, Identity presented) {
    Optional<Amnesia> amnesia = recorded.amnesiaOf(presented);
    if (amnesia.isPresent()) {
      String detail = amnesia.get().explain(self, recorded, presented);
      return Optional.of(new Refusal(reasonOf(amnesia.get()), detail));
    }
    return !KnownPeer.of(presented).isSameProcess(recorded) && isActive.test(presented.node())
        ? Optional.of(duplicate(presented.node()))
        : Optional.empty();
  }

  private static Reason reasonOf(Amnesia amnesia) {
    return switch (amnesia) {
      case OTHER_DIRECTORY -> Reason.OTHER_INCARNATION;
      case OLDER_DIRECTORY -> Reason.LOWER_BOOT;
      case COPIED_DIRECTORY -> Reason.COPIED_DIRECTORY;
      case DIVERGED_DIRECTORY -> Reason.DIVERGED_DIRECTORY;
      case SHORTER_LOG -> Reason.SHORTER_LOG;
    };
  }

  /**
   * Returns the refusal for a peer whose id is in use by another connected process. The refusal is
   * not permanent, because the apparent duplicate may be the peer's own connection from before a
   * restart.
   */
  private static Refusal duplicate(NodeId node) {
    return new Refusal(
        Reason.DUPLICATE_ID,
        "another process is connected as node "
            + node
            + "; check that only one process runs with this id, and that its data directory was not"
            + " copied");
  }

  /** Writes the identity of {@code peer} to disk, and runs {@code then} once it is durable. */
  void persist(Peer peer, Runnable then) {
    KnownPeer presented = KnownPeer.of(peer.identity());
    KnownPeer recorded = memory.of(peer.node()).filter(presented::isSameProcess).orElse(presented);
    memory.put(recorded, () -> callbackExecutor.execute(then));
  }

  /** Returns the position up to which this node's log is durable. */
  LogPosition position() {
    return position.get();
  }

  /**
   * Records the {@linkplain LogPosition log position} of {@code peer} if it is higher than the
   * recorded one (rule N8).
   */
  void recordPosition(Peer peer, LogPosition reached) {
    memory
        .of(peer.node())
        .filter(recorded -> recorded.isSameProcess(KnownPeer.of(peer.identity())))
        .filter(
            recorded ->
                recorded.reached().isBehind(reached) && !reached.isBehind(recorded.reached()))
        .ifPresent(recorded -> memory.put(recorded.withPosition(reached), () -> {}));
  }
}
