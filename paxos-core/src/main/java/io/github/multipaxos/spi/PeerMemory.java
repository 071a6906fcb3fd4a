package io.github.multipaxos.spi;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Durably stores the identity of each peer's data directory, and whether the peers have confirmed
 * this node's own directory, so that the node may vote. Belongs to a {@link DurableLog}; the {@link
 * Transport} consults it in every handshake.
 *
 * <p>Methods return without waiting for the disk and are called by several threads. An entry is
 * visible to {@link #of} at once, and is durable when its callback runs. Callbacks run in the order
 * of the calls, and follow the same rules as the callbacks of {@link DurableLog#append}. If the log
 * can no longer guarantee durability, it reports the failure and runs no further callback.
 */
public interface PeerMemory {

  /** Returns the identity last stored for a peer; empty if the peer has never connected. */
  Optional<KnownPeer> of(NodeId peer);

  /**
   * Stores an entry for a peer, in place of the earlier one (rule N2). {@code whenDurable} runs
   * once the entry would survive a power failure. Storing an equal entry again costs no write.
   *
   * <p>If only the highest durable ballot and slot that the peer has reported have changed, the
   * entry is written without a sync (rule N8), because an extra sync would delay proposals. A power
   * failure may revert such a change.
   *
   * <p>A node may also store an entry under its own id: the other directory that a peer knows of it
   * (rule N13).
   */
  void put(KnownPeer recorded, Runnable whenDurable);

  /**
   * Allows the store to delete the entries of former members, so that it does not grow with every
   * membership change. Called whenever the node switches to a new cluster configuration. The
   * deletion need not be durable.
   *
   * @param isEvictable returns whether the entry of a peer may be deleted
   */
  default void evict(Predicate<NodeId> isEvictable) {}

  /**
   * Returns whether it is durably recorded that this node may vote with its data directory (rule
   * N4).
   */
  boolean isAdmitted();

  /**
   * Permanently records that this node may vote with this data directory. {@code whenDurable} runs
   * once the right to vote is stored durably.
   */
  void admit(Runnable whenDurable);

  /** Returns whether a peer has rejected this node's data directory permanently (rule N3). */
  boolean isRejected();

  /**
   * Records, permanently, that a peer rejects this node's data directory because it is a copy or an
   * older version of the one that the peer knows. The store may write the rejection later, but must
   * make it durable by the time the log is closed.
   */
  void reject();
}
