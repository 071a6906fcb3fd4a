package io.github.multipaxos.testkit.network;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The transport of one process on a {@link MessageNetwork}. */
public final class NodeEndpoint implements Transport {

  private record Owner(Identity self, PeerMemory peers, Receiver receiver) {}

  private final MessageNetwork network;
  private final Delivery delivery;
  private final Set<NodeId> connected = new TreeSet<>(); // guarded by the network
  private final AtomicLong resumes = new AtomicLong();
  private volatile long pausedAtResumes = -1;
  private volatile boolean isDetached;
  private @Nullable Owner owner;

  /** Creates a transport. It belongs to the node for which it is started. */
  public NodeEndpoint(MessageNetwork network, Delivery delivery) {
    this.network = network;
    this.delivery = delivery;
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    owner = new Owner(self, peers, receiver);
    synchronized (network) { // no packet arrives before the delivery is ready
      network.join(this, members);
      delivery.onStart();
    }
  }

  /** Returns the identity with which this endpoint was started. */
  public Identity self() {
    return Objects.requireNonNull(owner).self();
  }

  /** Returns the receiver with which this endpoint was started. */
  public Receiver receiver() {
    return Objects.requireNonNull(owner).receiver();
  }

  /** Returns the node's records of its peers. */
  public PeerMemory peers() {
    return Objects.requireNonNull(owner).peers();
  }

  /** Returns whether this endpoint has a connection with a peer. */
  public boolean isConnected(NodeId peer) {
    return connected.contains(peer);
  }

  /** Returns whether the node applies back-pressure. */
  public boolean isPaused() {
    return pausedAtResumes == resumes.get();
  }

  /** Passes a packet to the node. Must not be called while the endpoint is paused. */
  public void receive(Packet packet) {
    long before = resumes.get(); // the node may resume before it returns false
    if (!receiver().receive(packet.from(), packet.message())) {
      pausedAtResumes = before;
    }
  }

  /** Tells the node that a peer rejects it. */
  public void reject(NodeId peer, String detail) {
    delivery.report(() -> receiver().rejected(peer, detail));
  }

  void connect(NodeId peer, boolean isConfirmed) {
    if (!peer.equals(self().node()) && connected.add(peer)) {
      delivery.report(
          () -> {
            if (isConfirmed) {
              receiver().confirmed(peer);
            }
            receiver().connected(peer);
          });
    }
  }

  void disconnect(NodeId peer) {
    if (connected.remove(peer)) {
      delivery.report(() -> receiver().disconnected(peer, "its transport was closed"));
    }
  }

  void detach() {
    isDetached = true;
    connected.clear();
  }

  @Override
  public void setMembers(Members members) {
    network.onMembers(this, members);
  }

  @Override
  public void send(NodeId to, Message message) {
    if (owner != null && !isDetached) {
      delivery.send(new Packet(self().node(), to, message));
    }
  }

  @Override
  public void flush() {
    delivery.onFlush();
  }

  @Override
  public void resume() {
    resumes.incrementAndGet();
    delivery.onResume();
  }

  @Override
  public void close() {
    if (owner != null) {
      network.leave(this);
    }
    delivery.onClose();
  }
}
