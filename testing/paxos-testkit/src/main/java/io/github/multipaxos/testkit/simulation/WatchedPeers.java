package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.util.function.Consumer;

/**
 * Wraps a memory of peers. Reports what becomes durable in it, and runs callbacks only while the
 * process is not paused.
 */
final class WatchedPeers extends Decorator<PeerMemory> {

  private final NodeId node;
  private final World<?, ?> world;
  private final Consumer<Runnable> callbacks;

  WatchedPeers(NodeId node, PeerMemory peers, World<?, ?> world, Consumer<Runnable> callbacks) {
    super(peers);
    this.node = node;
    this.world = world;
    this.callbacks = callbacks;
  }

  public void put(KnownPeer knownPeer, Runnable whenDurable) {
    world.guard(() -> requireNamed(knownPeer));
    boolean isSynced =
        target.of(knownPeer.node()).filter(knownPeer::isSameProcess).isEmpty(); // rule N8
    target.put(
        knownPeer,
        () -> {
          if (isSynced) {
            world.votingRights().onWrittenBack(node); // all notes are in one file
            world.votingRights().onNoted(node, knownPeer);
          } else {
            world.votingRights().onNotedUnsynced(node, knownPeer);
          }
          callbacks.accept(whenDurable);
        });
  }

  /** Checks invariant I14: no directory is newly noted against the node's own configuration. */
  private void requireNamed(KnownPeer met) {
    if (target.of(met.node()).filter(met::isSameProcess).isPresent()) {
      return;
    }
    long named =
        world.nodes().stream()
            .filter(it -> it.id().equals(node))
            .flatMap(it -> it.process().stream())
            .map(it -> it.node().status().members().members().get(met.node()))
            .filter(it -> it != null && it.kind().votes())
            .mapToLong(ConfiguredMember::incarnation)
            .findAny()
            .orElse(0);
    SimulationFailure.require(
        named == 0 || named == met.incarnation(),
        "I14",
        "node %s admits node %s with another directory than its configuration names",
        node,
        met.node());
  }

  public void admit(Runnable whenDurable) {
    world.guard(() -> world.votingRights().onConfirmed(node, hasHandshakes()));
    target.admit(
        () -> {
          world.guard(() -> world.votingRights().onAdmitted(node));
          callbacks.accept(whenDurable);
        });
  }

  private boolean hasHandshakes() {
    return world.plan().line().tier() == Tier.FULL;
  }
}
