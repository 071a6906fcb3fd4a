package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ScheduledExecutorService;

/** Wraps a transport. Compares the messages that a node sends with the content of the disks. */
final class WatchedTransport implements Transport {

  private final Transport transport;
  private final NodeId node;
  private final DurableMemory memory;
  private final World<?, ?> world;
  private final Runnable wake;

  /**
   * Wraps a transport.
   *
   * @param wake is called when a message was received
   */
  WatchedTransport(
      NodeId node, Transport transport, DurableMemory memory, World<?, ?> world, Runnable wake) {
    this.transport = transport;
    this.node = node;
    this.memory = memory;
    this.world = world;
    this.wake = wake;
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    transport.start(self, members, peers, new WatchedReceiver(receiver));
  }

  @Override
  public void send(NodeId to, Message message) {
    if (!(message instanceof Relayed relayed)) {
      says(to, message);
    } else if (relayed
        .from()
        .equals(node)) { // messages of other nodes were checked when those sent them
      says(relayed.to(), relayed.message());
    }
    world.trace().add(node, to, message);
    transport.send(to, message);
  }

  /** Checks invariant I24: the node's release can decode what it receives. */
  private void requireKnown(NodeId from, Message message) {
    int version = world.releases().of(node).level(); // each level has a protocol version
    SimulationFailure.require(
        ProtocolVersion.of(message) <= version,
        "I24",
        "node %s receives %s from %s, which its protocol version %s lacks",
        node,
        message,
        from,
        version);
  }

  private void says(NodeId to, Message message) {
    world.guard(() -> check(message));
    world.steps().onSend(node, to, message);
  }

  private void check(Message message) {
    world.votingRights().requireMaySay(node, message);
    memory.requireDurable(message);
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
  public void setMembers(Members members) {
    transport.setMembers(members);
  }

  @Override
  public void flush() {
    transport.flush();
  }

  @Override
  public void resume() {
    transport.resume();
  }

  @Override
  public Optional<ScheduledExecutorService> eventLoop() {
    return transport.eventLoop();
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return transport.certificateValidity();
  }

  @Override
  public Traffic traffic(NodeId peer) {
    return transport.traffic(peer);
  }

  @Override
  public Optional<ConnectionProblem> problem(NodeId peer) {
    return transport.problem(peer);
  }

  @Override
  public void close() {
    transport.close();
  }

  private final class WatchedReceiver implements Receiver {
    private final Receiver receiver;

    WatchedReceiver(Receiver receiver) {
      this.receiver = receiver;
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      world.guard(() -> requireKnown(from, message));
      boolean hasRoom = receiver.receive(from, message);
      wake.run();
      return hasRoom;
    }

    @Override
    public void rejected(NodeId peer, String sentence) {
      receiver.rejected(peer, sentence);
      wake.run();
    }

    @Override
    public LogPosition position() {
      return receiver.position();
    }

    @Override
    public SortedSet<NodeId> firstMembers() {
      return receiver.firstMembers();
    }

    @Override
    public VoterDirectories directories() {
      return receiver.directories();
    }

    @Override
    public Versions supported() {
      return receiver.supported();
    }

    @Override
    public Versions used() {
      return receiver.used();
    }

    @Override
    public void failed(Throwable error) {
      receiver.failed(error);
    }

    @Override
    public void connected(NodeId peer) {
      receiver.connected(peer);
    }

    @Override
    public void disconnected(NodeId peer, String reason) {
      receiver.disconnected(peer, reason);
    }

    @Override
    public void confirmed(NodeId peer) {
      receiver.confirmed(peer);
    }
  }
}
