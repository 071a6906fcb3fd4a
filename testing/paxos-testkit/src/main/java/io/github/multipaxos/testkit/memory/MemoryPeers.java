package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Implements {@link PeerMemory} in memory. Used directly, it runs callbacks at once. As part of a
 * {@link MemoryDisk} it holds the durable entries. Thread-safe.
 */
public final class MemoryPeers implements PeerMemory {

  private final SortedMap<NodeId, KnownPeer> knownPeers = new TreeMap<>();
  private boolean isAdmitted;
  private boolean isRejected;

  /** Creates an empty store, which runs callbacks at once. */
  public MemoryPeers() {}

  /** Returns a copy of this store. */
  public synchronized MemoryPeers copy() {
    MemoryPeers copy = new MemoryPeers();
    copy.knownPeers.putAll(knownPeers);
    copy.isAdmitted = isAdmitted;
    copy.isRejected = isRejected;
    return copy;
  }

  /**
   * Returns the store for a log that is opened on this disk. An entry that is stored there is
   * copied to this object when the log has synced it.
   *
   * @param syncs runs each task, in order, once everything appended before is durable; never runs
   *     it if the process ends first
   */
  public PeerMemory openedBy(Consumer<Runnable> syncs) {
    MemoryPeers opened = copy();
    return new PeerMemory() {
      @Override
      public Optional<KnownPeer> of(NodeId peer) {
        return opened.of(peer);
      }

      @Override
      public void put(KnownPeer peer, Runnable whenDurable) {
        opened.put(peer, () -> {});
        syncs.accept(() -> MemoryPeers.this.put(peer, whenDurable));
      }

      @Override
      public boolean isAdmitted() {
        return opened.isAdmitted();
      }

      @Override
      public void admit(Runnable whenDurable) {
        opened.admit(() -> {});
        syncs.accept(() -> MemoryPeers.this.admit(whenDurable));
      }

      @Override
      public boolean isRejected() {
        return opened.isRejected();
      }

      @Override
      public void reject() {
        opened.reject();
        syncs.accept(MemoryPeers.this::reject);
      }
    };
  }

  @Override
  public synchronized Optional<KnownPeer> of(NodeId peer) {
    return Optional.ofNullable(knownPeers.get(peer));
  }

  @Override
  public void put(KnownPeer peer, Runnable whenDurable) {
    synchronized (this) {
      knownPeers.put(peer.node(), peer);
    }
    whenDurable.run();
  }

  @Override
  public synchronized boolean isAdmitted() {
    return isAdmitted;
  }

  @Override
  public void admit(Runnable whenDurable) {
    synchronized (this) {
      isAdmitted = true;
    }
    whenDurable.run();
  }

  @Override
  public synchronized boolean isRejected() {
    return isRejected;
  }

  @Override
  public synchronized void reject() {
    isRejected = true;
  }
}
