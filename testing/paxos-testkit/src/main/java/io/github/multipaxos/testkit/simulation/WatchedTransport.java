package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import java.util.Set;
import java.util.TreeSet;

/** Wraps a transport. Compares the messages that a node sends with the content of the disks. */
final class WatchedTransport extends ForwardingTransport {

  private final NodeId node;
  private final DurableMemory memory;
  private final World<?, ?> world;
  private final Runnable wake;
  private final RestoreCheck restores;
  private final Set<NodeId> open = new TreeSet<>();
  private final Set<NodeId> hidden = new TreeSet<>(); // open, but reported as closed

  /**
   * Wraps a transport.
   *
   * @param wake is called when a message was received
   */
  WatchedTransport(
      NodeId node,
      Transport transport,
      DurableMemory memory,
      World<?, ?> world,
      RestoreCheck restores,
      Runnable wake) {
    super(transport);
    this.node = node;
    this.memory = memory;
    this.world = world;
    this.wake = wake;
    this.restores = restores;
  }

  @Override
  public void send(NodeId to, Message message) {
    if (!(message instanceof Relayed relayed)) {
      onSend(to, message);
    } else if (relayed.from().equals(node) && !relayed.to().equals(node)) {
      // Messages of other nodes were checked when those sent them, and an echo claims nothing.
      onSend(relayed.to(), relayed.message());
    }
    world.trace().add(node, to, message);
    if (!world.linkFaults().isSelectedForLoss(to, message)) {
      super.send(to, message);
    }
  }

  private void onSend(NodeId to, Message message) {
    world.guard(() -> check(message));
    world.steps().onSend(node, to, message);
  }

  private void check(Message message) {
    world.votingRights().requireMaySay(node, message);
    memory.requireDurable(message);
    restores.onSend(message);
    if (message instanceof Accept accept) {
      world.global().onAccept(node, accept.ballot(), accept.slot(), accept.decree());
      requireChosenThrough(accept.chosenThrough());
    } else if (message instanceof Message.Chosen chosen) {
      requireChosenThrough(chosen.through());
    } else if (message instanceof Heartbeat heartbeat) {
      requireChosenThrough(heartbeat.chosenThrough());
    } else if (message instanceof Decrees decrees) {
      long slot = decrees.firstSlot();
      for (Decree decree : decrees.decrees()) {
        world.global().requireChosen(node, slot++, decree);
      }
      requireChosenThrough(decrees.chosenThrough());
    }
  }

  /** Checks invariant I7 for the chosen prefix that a node announces. */
  private void requireChosenThrough(long slot) {
    SimulationFailure.require(
        slot <= world.global().chosenThrough(),
        "I7",
        "node %s announces slots up to %s as chosen, but only those up to %s are",
        node,
        slot,
        world.global().chosenThrough());
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    boolean hasRoom = super.receive(from, message);
    wake.run();
    return hasRoom;
  }

  /** Reports that the link with a peer has closed and its process has ended, true or not. */
  void beginHint(NodeId peer) {
    if (open.contains(peer) && hidden.add(peer)) {
      super.disconnected(peer, "closed by the peer");
    }
    super.gone(peer);
  }

  /** Reports the link as open again, if it is. */
  void endHint(NodeId peer) {
    if (hidden.remove(peer)) {
      super.connected(peer);
    }
  }

  @Override
  public void connected(NodeId peer) {
    open.add(peer);
    hidden.remove(peer);
    super.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    open.remove(peer);
    if (!hidden.remove(peer)) {
      super.disconnected(peer, reason);
    }
  }
}
