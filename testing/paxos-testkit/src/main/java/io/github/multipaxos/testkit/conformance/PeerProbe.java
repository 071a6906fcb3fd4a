package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Starts a transport for a check, and records everything that its receiver is told. It only sends
 * what the check requests.
 */
final class PeerProbe implements LocalNode, AutoCloseable {

  /** A message with its sender and the thread that delivered it. */
  record ReceivedMessage(NodeId from, Message message, Thread thread) {}

  static final ClusterId CLUSTER = new ClusterId("conformance");

  /** How long to wait for a message before it is sent again. */
  private static final long REPEAT_MILLIS = 50;

  private final TransportFixture fixture;
  private final NodeId id;
  private final Transport transport;
  private final List<ReceivedMessage> received = new ArrayList<>();
  private final Set<NodeId> connected = new HashSet<>();
  private final Set<NodeId> confirmers = new HashSet<>();
  private final List<String> rejecters = new ArrayList<>();
  private final List<String> disconnections = new ArrayList<>();
  private final List<String> callsAfterClose = new ArrayList<>();
  private volatile SortedSet<NodeId> firstMembers = Collections.emptySortedSet();
  private long receivedBytes;
  private boolean keepsMessages = true;
  private boolean hasRoom = true;
  private boolean resumesItself;
  private boolean closed;

  private PeerProbe(TransportFixture fixture, int id) throws Exception {
    this.fixture = fixture;
    this.id = NodeId.of(id);
    this.transport = fixture.newTransport();
  }

  /** Starts the transport of member {@code id}. */
  static PeerProbe start(TransportFixture fixture, Members members, int id) throws Exception {
    return start(fixture, members, id, CLUSTER);
  }

  static PeerProbe start(TransportFixture fixture, Members members, int id, ClusterId cluster)
      throws Exception {
    long now = System.nanoTime();
    Identity self = new Identity(cluster, NodeId.of(id), 1_000L + id, Boots.latest(now, now));
    return start(fixture, members, self, new MemoryPeers());
  }

  static PeerProbe start(
      TransportFixture fixture, Members members, Identity self, PeerMemory memory)
      throws Exception {
    PeerProbe probe = new PeerProbe(fixture, self.node().value());
    probe.firstMembers = new TreeSet<>(members.ids());
    try {
      probe.transport.start(self, members, memory, probe);
    } catch (Exception | Error e) {
      probe.close();
      throw e;
    }
    return probe;
  }

  NodeId id() {
    return id;
  }

  Transport transport() {
    return transport;
  }

  /** Counts the bytes of received messages, but does not store the messages. */
  synchronized PeerProbe countingOnly() {
    keepsMessages = false;
    return this;
  }

  synchronized void setHasRoom(boolean hasRoom) {
    this.hasRoom = hasRoom;
  }

  /** From now on, {@code receive} returns false, but calls {@code resume} before it returns. */
  synchronized void resumeDuringReceive() {
    hasRoom = false;
    resumesItself = true;
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return firstMembers;
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    boolean resumes;
    synchronized (this) {
      noteCall("received " + message.getClass().getSimpleName());
      receivedBytes += message.bytes();
      if (keepsMessages) {
        received.add(new ReceivedMessage(from, message, Thread.currentThread()));
      }
      notifyAll();
      resumes = resumesItself;
    }
    if (resumes) {
      transport.resume();
    }
    synchronized (this) {
      return hasRoom;
    }
  }

  @Override
  public synchronized void connected(NodeId peer) {
    noteCall("connected");
    connected.add(peer);
    notifyAll();
  }

  @Override
  public synchronized void disconnected(NodeId peer, String reason) {
    noteCall("disconnected");
    connected.remove(peer);
    disconnections.add(peer + ": " + reason);
    notifyAll();
  }

  @Override
  public synchronized void gone(NodeId peer) {
    noteCall("gone");
  }

  @Override
  public synchronized void confirmed(NodeId peer) {
    noteCall("confirmed");
    confirmers.add(peer);
    notifyAll();
  }

  @Override
  public synchronized void rejected(NodeId peer, String sentence) {
    noteCall("rejected");
    rejecters.add(peer + ": " + sentence);
    notifyAll();
  }

  private void noteCall(String what) {
    if (closed) {
      callsAfterClose.add(what);
    }
  }

  synchronized List<ReceivedMessage> received() {
    return List.copyOf(received);
  }

  synchronized boolean hasReceived(NodeId from, Message message) {
    return received.stream()
        .anyMatch(each -> each.from().equals(from) && each.message().equals(message));
  }

  synchronized long receivedBytes() {
    return receivedBytes;
  }

  synchronized boolean isConnectedTo(PeerProbe peer) {
    return connected.contains(peer.id);
  }

  synchronized boolean isConfirmedBy(PeerProbe peer) {
    return confirmers.contains(peer.id);
  }

  /** Returns the peers that have rejected this node permanently, as {@code id: sentence}. */
  synchronized List<String> rejecters() {
    return List.copyOf(rejecters);
  }

  /** Returns the reported disconnections, as {@code id: reason}. */
  synchronized List<String> disconnections() {
    return List.copyOf(disconnections);
  }

  synchronized List<String> callsAfterClose() {
    return List.copyOf(callsAfterClose);
  }

  /** Sends a message once. */
  void sendOnce(NodeId to, Message message) {
    transport.send(to, message);
    transport.flush();
  }

  /**
   * Sends a message repeatedly until {@code peer} has received it, because messages may be lost.
   */
  void sendUntilReceived(PeerProbe peer, Message message) throws InterruptedException {
    peer.await(
        () -> sendOnce(peer.id, message),
        () -> peer.hasReceived(id, message),
        "node " + peer.id + " received " + message.getClass().getSimpleName() + " from " + id);
  }

  /** Waits until each of the two transports has reported the connection to the other. */
  void awaitConnection(PeerProbe peer) throws InterruptedException {
    await(() -> isConnectedTo(peer), "node " + id + " reported the connection to node " + peer.id);
    peer.await(
        () -> peer.isConnectedTo(this),
        "node " + peer.id + " reported the connection to node " + id);
  }

  void await(BooleanSupplier condition, String what) throws InterruptedException {
    await(() -> {}, condition, what);
  }

  /**
   * Repeats an action until the condition holds. The condition is checked when the receiver of this
   * node is called, and before each repetition.
   */
  void await(Runnable repeated, BooleanSupplier condition, String what)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + fixture.timeout().toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(
          System.nanoTime() < deadlineNanos,
          () -> "waited " + fixture.timeout() + ", but this did not happen: " + what);
      repeated.run();
      pause(condition, REPEAT_MILLIS);
    }
  }

  /** Waits for the given time, or until the condition holds. */
  synchronized void pause(BooleanSupplier condition, long millis) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + millis * 1_000_000;
    long leftNanos = deadlineNanos - System.nanoTime();
    while (leftNanos > 0 && !condition.getAsBoolean()) {
      wait(leftNanos / 1_000_000 + 1);
      leftNanos = deadlineNanos - System.nanoTime();
    }
  }

  /** Closes the transport, and fails if that takes longer than the timeout. */
  void closeNow() {
    boolean first;
    synchronized (this) {
      first = !closed;
    }
    if (first) {
      assertTimeoutPreemptively(
          fixture.timeout(), transport::close, "Transport.close did not return");
      synchronized (this) {
        closed = true;
      }
    }
  }

  @Override
  public void close() {
    closeNow();
  }
}
