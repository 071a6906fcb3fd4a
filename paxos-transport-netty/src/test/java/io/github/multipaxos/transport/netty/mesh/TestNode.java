package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A transport and a receiver that remembers what it was given. */
final class TestNode implements LocalNode, AutoCloseable {

  private volatile LogPosition position = LogPosition.NONE;
  private volatile SortedSet<NodeId> firstMembers = Collections.emptySortedSet();
  private volatile Versions supported = new Versions(Versions.NEWEST_LEVEL, 1);
  private volatile Versions used = Versions.FIRST;
  private volatile boolean isNamedVoter;

  /** What was received, and from whom. */
  record Received(NodeId from, Message message) {}

  static final String CLUSTER = "orders";

  private static final AtomicLong BOOT_IDS = new AtomicLong();

  private final NettyTransport transport;
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();
  private final Set<NodeId> connected = new ConcurrentSkipListSet<>();
  private final Queue<Integer> gone = new ConcurrentLinkedQueue<>();
  private final Set<NodeId> confirmers = new ConcurrentSkipListSet<>();
  private final Queue<String> rejecters = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean full = new AtomicBoolean();
  private final AtomicBoolean resumes = new AtomicBoolean();
  private final AtomicReference<RuntimeException> failures = new AtomicReference<>();
  private final AtomicReference<Error> errorOfPosition = new AtomicReference<>();
  private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

  private TestNode(NettyTransport transport) {
    this.transport = transport;
  }

  static TestNode start(Members members, NettyOptions options, Identity self) throws IOException {
    return start(members, options, self, new TestMemory());
  }

  static TestNode start(Members members, NettyOptions options, Identity self, TestMemory memory)
      throws IOException {
    TestNode node = new TestNode(NettyTransport.create(options));
    node.firstMembers = new TreeSet<>(members.ids());
    node.transport.start(self, members, memory, node);
    return node;
  }

  /** Starts a transport of a host. */
  static TestNode start(Transport transport, String cluster, Members members, int id)
      throws IOException {
    TestNode node = new TestNode((NettyTransport) transport);
    Boots boots = Boots.latest(1, id);
    Identity self = new Identity(new ClusterId(cluster), NodeId.of(id), 10L * id, boots);
    node.transport.start(self, members, new TestMemory(), node);
    return node;
  }

  /** Starts a node whose configuration names its data directory. */
  static TestNode startNamed(Members members, NettyOptions options, Identity self)
      throws IOException {
    TestNode node = new TestNode(NettyTransport.create(options));
    node.firstMembers = new TreeSet<>(members.ids());
    node.isNamedVoter = true;
    node.transport.start(self, members, new TestMemory(), node);
    return node;
  }

  /** Starts a node that is not one of the first members, and has nothing to compare. */
  static TestNode join(Members members, NettyOptions options, int id) throws IOException {
    TestNode node = new TestNode(NettyTransport.create(options));
    node.transport.start(identity(id, 10L * id, 1), members, new TestMemory(), node);
    return node;
  }

  /** Starts a node of a release that supports these versions. */
  static TestNode start(Members members, NettyOptions options, int id, Versions supported)
      throws IOException {
    TestNode node = new TestNode(NettyTransport.create(options));
    node.supported = supported;
    node.transport.start(identity(id, 10L * id, 1), members, new TestMemory(), node);
    return node;
  }

  static TestNode start(Members members, NettyOptions options, int id, long boot)
      throws IOException {
    return start(members, options, identity(id, 10L * id, boot));
  }

  /** Returns that of a process of its own, which knows of no earlier boots. */
  static Identity identity(int id, long incarnation, long boot) {
    return identity(id, incarnation, Boots.latest(boot, BOOT_IDS.incrementAndGet()));
  }

  static Identity identity(int id, long incarnation, Boots boots) {
    return new Identity(new ClusterId(CLUSTER), NodeId.of(id), incarnation, boots);
  }

  NettyTransport transport() {
    return transport;
  }

  void send(int to, Message message) {
    transport.send(NodeId.of(to), message);
  }

  void sendNow(int to, Message message) {
    send(to, message);
    transport.flush();
  }

  boolean isConnected(int peer) {
    return connected.contains(NodeId.of(peer));
  }

  List<Message> receivedFrom(int peer) {
    return received.stream()
        .filter(r -> r.from().equals(NodeId.of(peer)))
        .map(Received::message)
        .toList();
  }

  int receivedCount() {
    return received.size();
  }

  /** Makes the receiver say that it has no room, or that it has again. */
  void full(boolean isFull) {
    full.set(isFull);
  }

  /** Makes the receiver find room again just before it has said that it has none. */
  void resumeBeforeFull() {
    resumes.set(true);
  }

  /** Makes the receiver throw at the next message. */
  void failOnce(RuntimeException failure) {
    failures.set(failure);
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    RuntimeException failure = failures.getAndSet(null);
    if (failure != null) {
      throw failure;
    }
    received.add(new Received(from, message));
    if (resumes.get()) {
      transport.resume();
      return false;
    }
    return !full.get();
  }

  /** Has the node report from now on that its log has got that far. */
  void reach(LogPosition reached) {
    position = reached;
  }

  /** Makes the receiver throw when it is asked for its position the next time. */
  void failAtPosition(Error error) {
    errorOfPosition.set(error);
  }

  @Override
  public LogPosition position() {
    Error error = errorOfPosition.getAndSet(null);
    if (error != null) {
      throw error;
    }
    return position;
  }

  @Override
  public void failed(Throwable error) {
    errors.add(error);
  }

  /** Returns the errors of which the transport has told. */
  List<Throwable> errors() {
    return List.copyOf(errors);
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return firstMembers;
  }

  @Override
  public Versions supported() {
    return supported;
  }

  @Override
  public Versions used() {
    return used;
  }

  /** Learns that the cluster uses these versions from now on. */
  void use(Versions upgraded) {
    used = upgraded;
  }

  @Override
  public void connected(NodeId peer) {
    if (!confirmers.contains(peer)) {
      throw new IllegalStateException(peer + " connects, and has not confirmed this directory");
    }
    if (!connected.add(peer)) {
      throw new IllegalStateException(peer + " connects twice");
    }
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    if (!connected.remove(peer)) {
      throw new IllegalStateException(peer + " disconnects, but was not connected");
    }
  }

  @Override
  public void gone(NodeId peer) {
    if (connected.contains(peer)) {
      throw new IllegalStateException(peer + " is gone, but still connected");
    }
    gone.add(peer.value());
  }

  /** Returns the peer of each hint that a process has ended. */
  List<Integer> hints() {
    return List.copyOf(gone);
  }

  @Override
  public void confirmed(NodeId peer) {
    confirmers.add(peer);
  }

  @Override
  public boolean isNamedVoter() {
    return isNamedVoter;
  }

  @Override
  public void rejected(NodeId peer, String sentence) {
    rejecters.add(peer + ": " + sentence);
  }

  boolean isConfirmedBy(int peer) {
    return confirmers.contains(NodeId.of(peer));
  }

  /**
   * Returns the peers that have refused this node permanently, and why, as {@code id: sentence}.
   */
  List<String> rejecters() {
    return List.copyOf(rejecters);
  }

  @Override
  public void close() {
    transport.close();
  }
}
