package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.util.ArrayList;
import java.util.List;

/** Simulates a {@link PeerMemory} on a disk that hangs: callbacks wait until {@link #resume}. */
final class StalledPeerMemory extends Decorator<PeerMemory> {

  private final List<Runnable> held = new ArrayList<>();
  private boolean isStalled = true;

  StalledPeerMemory() {
    super(new MemoryPeers());
  }

  /** Ends the stall: runs all waiting callbacks, and later ones at once. */
  void resume() {
    List<Runnable> waiting;
    synchronized (this) {
      isStalled = false;
      waiting = List.copyOf(held);
    }
    waiting.forEach(Runnable::run);
  }

  private void runOrHold(Runnable whenDurable) {
    synchronized (this) {
      if (isStalled) {
        held.add(whenDurable);
        return;
      }
    }
    whenDurable.run();
  }

  public void put(KnownPeer knownPeer, Runnable whenDurable) {
    target.put(knownPeer, () -> runOrHold(whenDurable));
  }

  public void admit(Runnable whenDurable) {
    target.admit(() -> runOrHold(whenDurable));
  }
}
