package io.github.multipaxos.forwarding;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Forwards every call to another {@link PeerMemory}. A subclass overrides the methods whose
 * behavior it changes, and is installed by overriding {@link ForwardingLog#peers}.
 */
public abstract class ForwardingPeerMemory implements PeerMemory {

  /** The store that receives the calls. */
  protected final PeerMemory peers;

  /** Creates a store that forwards to the given one. */
  protected ForwardingPeerMemory(PeerMemory peers) {
    this.peers = peers;
  }

  @Override
  public Optional<KnownPeer> of(NodeId peer) {
    return peers.of(peer);
  }

  @Override
  public void put(KnownPeer recorded, Runnable whenDurable) {
    peers.put(recorded, whenDurable);
  }

  @Override
  public void evict(Predicate<NodeId> isEvictable) {
    peers.evict(isEvictable);
  }

  @Override
  public boolean isAdmitted() {
    return peers.isAdmitted();
  }

  @Override
  public void admit(Runnable whenDurable) {
    peers.admit(whenDurable);
  }

  @Override
  public boolean isRejected() {
    return peers.isRejected();
  }

  @Override
  public void reject() {
    peers.reject();
  }
}
