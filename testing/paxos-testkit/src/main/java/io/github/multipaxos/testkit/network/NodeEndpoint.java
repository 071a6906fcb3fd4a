package io.github.multipaxos.testkit.network;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.Meeting;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The transport of one process on a {@link MessageNetwork}. */
public final class NodeEndpoint implements Transport {

  private record Owner(Identity self, PeerMemory peers, Receiver receiver, Handshake handshake) {}

  private final MessageNetwork network;
  private final Delivery delivery;
  private final Set<NodeId> connected = new TreeSet<>(); // guarded by the network
  private final Map<NodeId, Meeting> calls = new TreeMap<>(); // guarded by the network
  private final Map<NodeId, ConnectionProblem> refusals = new ConcurrentHashMap<>();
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
    owner = new Owner(self, peers, receiver, receiver.handshake(self, "", peers));
    synchronized (network) { // no packet arrives before the delivery is ready
      network.join(this, members);
      delivery.onStart();
    }
  }

  /** Returns the identity with which this endpoint was started. */
  public Identity self() {
    return Objects.requireNonNull(owner).self();
  }

  NodeId id() {
    return self().node();
  }

  Handshake handshake() {
    return Objects.requireNonNull(owner).handshake();
  }

  /** Returns the node behind this endpoint, for what a handshake would ask and tell it. */
  public LocalNode node() {
    return LocalNode.of(handshake());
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

  /** Returns whether a packet or an event is about to be passed to the node. */
  public boolean isBusy() {
    return delivery.isBusy();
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
    report(() -> node().rejected(peer, detail));
  }

  void report(Runnable event) {
    delivery.report(event);
  }

  void connectConfirmed(NodeId peer) {
    connect(peer, () -> node().confirmed(peer));
  }

  /** Reports a connection, unless it exists. {@code first} is part of the same event. */
  void connect(NodeId peer, Runnable first) {
    if (!peer.equals(id()) && connected.add(peer)) {
      refusals.remove(peer);
      report(
          () -> {
            first.run();
            receiver().connected(peer);
          });
    }
  }

  /** Keeps the meeting of a connection for {@link #recheck}. */
  void keep(NodeId peer, Meeting call) {
    calls.put(peer, call);
  }

  /** Disconnects the peers that are too old for the cluster. */
  void recheck() {
    List.copyOf(calls.values()).forEach(Meeting::recheck);
  }

  void setProblem(NodeId peer, ConnectionProblem refusal) {
    refusals.put(peer, refusal);
  }

  void disconnect(NodeId peer, String reason) {
    calls.remove(peer);
    if (connected.remove(peer)) {
      report(() -> receiver().disconnected(peer, reason));
    }
  }

  void detach() {
    isDetached = true;
    connected.clear();
  }

  @Override
  public boolean exchangesClusterIds() {
    return network.hasHandshakes();
  }

  @Override
  public Optional<ConnectionProblem> problem(NodeId peer) {
    return Optional.ofNullable(refusals.get(peer));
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
