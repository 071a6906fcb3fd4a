package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Amnesia;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages between nodes in one process, and drops those that a test selects.
 *
 * <p>In a {@linkplain #threaded threaded} network each transport delivers on a thread of its own.
 * In a {@linkplain #stepped stepped} network nothing is delivered before the test calls {@link
 * #deliverNext} or {@link #deliverAll}, and delivery runs on the calling thread. Only in this do
 * stepped transports differ from the interface.
 *
 * <p>Messages leave a node only at {@link Transport#flush}, so that tests detect a missing flush. A
 * message that has left arrives once and in order, unless it is dropped. Two nodes identify
 * themselves to each other when both have started and both links between them work, and store each
 * other's identity as the interface requires. After that a cut link drops messages without
 * notifying either node: {@code connected} reports only that two nodes have identified themselves,
 * and {@code disconnected} that a transport was closed.
 *
 * <p>Each node holds at most {@code budgetBytes} of messages that have not left, and the same
 * amount of messages that have not been received. Messages that exceed the budget are dropped.
 * Thread-safe.
 */
public final class MemoryNetwork {

  /**
   * A message that has left its sender.
   *
   * @param from the sender
   * @param to the receiver
   * @param message the message
   */
  public record SentMessage(NodeId from, NodeId to, Message message) {}

  private record Link(NodeId from, NodeId to) {}

  private static final long DEFAULT_BUDGET_BYTES = 64L << 20;

  private final boolean stepped;
  private final long budgetBytes;
  private final SortedMap<NodeId, MemoryTransport> started = new TreeMap<>();
  private final Set<Link> cuts = new HashSet<>();
  private Predicate<SentMessage> losing = sent -> false;

  private MemoryNetwork(boolean stepped, long budgetBytes) {
    this.stepped = stepped;
    this.budgetBytes = budgetBytes;
  }

  /** Returns a network that delivers on its own threads, with a budget of 64 MiB. */
  public static MemoryNetwork threaded() {
    return threaded(DEFAULT_BUDGET_BYTES);
  }

  /** Returns a network that delivers on its own threads. */
  public static MemoryNetwork threaded(long budgetBytes) {
    return new MemoryNetwork(false, budgetBytes);
  }

  /** Returns a network that delivers only when the test calls it, with a budget of 64 MiB. */
  public static MemoryNetwork stepped() {
    return new MemoryNetwork(true, DEFAULT_BUDGET_BYTES);
  }

  /** Returns a transport on this network. It belongs to the node for which it is started. */
  public Transport newTransport() {
    return new MemoryTransport(this, new MemoryInbox(budgetBytes), budgetBytes, stepped);
  }

  /** Drops every message from {@code from} to {@code to}. The other direction keeps working. */
  public synchronized void cut(NodeId from, NodeId to) {
    cuts.add(new Link(from, to));
  }

  /** Drops every message between two nodes, in both directions. */
  public synchronized void cutBoth(NodeId one, NodeId other) {
    cut(one, other);
    cut(other, one);
  }

  /** Cuts the links between {@code node} and all others, in both directions. */
  public synchronized void isolate(NodeId node, Iterable<NodeId> others) {
    for (NodeId other : others) {
      if (!other.equals(node)) {
        cutBoth(node, other);
      }
    }
  }

  /** Restores the link from {@code from} to {@code to}. */
  public synchronized void heal(NodeId from, NodeId to) {
    cuts.remove(new Link(from, to));
    started.values().forEach(this::meetOthers);
  }

  /** Restores all links. */
  public synchronized void healAll() {
    cuts.clear();
    started.values().forEach(this::meetOthers);
  }

  /**
   * Drops the messages for which {@code losing} returns true, and replaces an earlier predicate.
   * The predicate is called once for each message that leaves on a link that is not cut. A message
   * that others relay is passed to it on the last link, with its own sender. It must not call this
   * network.
   */
  public synchronized void loseIf(Predicate<SentMessage> losing) {
    this.losing = losing;
  }

  /**
   * Delivers the oldest message or connection event that waits for {@code to}. Only for stepped
   * networks.
   *
   * @return false if nothing waits for the node, or if the node applies back-pressure
   */
  public boolean deliverNext(NodeId to) {
    if (!stepped) {
      throw new IllegalStateException(
          "a threaded network delivers by itself; create the network with MemoryNetwork.stepped");
    }
    MemoryTransport transport = transportOf(to);
    return transport != null && transport.deliverNext();
  }

  /**
   * Delivers one item to each node in turn, in order of the node ids, until nothing waits any more
   * or all nodes with waiting items apply back-pressure.
   *
   * @return how many messages and connection events were delivered
   */
  public int deliverAll() {
    int delivered = 0;
    for (int before = -1; before != delivered; ) {
      before = delivered;
      for (NodeId node : startedNodes()) {
        delivered += deliverNext(node) ? 1 : 0;
      }
    }
    return delivered;
  }

  private synchronized List<NodeId> startedNodes() {
    return List.copyOf(started.keySet());
  }

  private synchronized @Nullable MemoryTransport transportOf(NodeId node) {
    return started.get(node);
  }

  synchronized void join(MemoryTransport transport) throws IOException {
    Identity self = transport.self();
    if (started.putIfAbsent(self.node(), transport) != null) {
      throw new IOException(
          "node " + self.node() + " is on the memory network already; close its first transport");
    }
    meetOthers(transport);
  }

  /** Lets a node and all others that it can reach identify themselves, unless they have. */
  private void meetOthers(MemoryTransport transport) {
    for (MemoryTransport other : started.values()) {
      if (mayMeet(transport, other)
          && isReached(transport, other)
          && !transport.linked().contains(other)
          && !refuses(other, transport)
          && !refuses(transport, other)) {
        introduce(transport, other);
      }
    }
  }

  /** Returns whether both links between two nodes work, as a handshake requires. */
  private boolean isReached(MemoryTransport one, MemoryTransport other) {
    NodeId from = one.self().node();
    NodeId to = other.self().node();
    return !cuts.contains(new Link(from, to)) && !cuts.contains(new Link(to, from));
  }

  /**
   * Returns whether {@code judge} rejects the data directory of {@code other} (rule N3). If so,
   * {@code other} is notified, unless it has met another directory under the id of {@code judge}
   * (rule N7).
   */
  private static boolean refuses(MemoryTransport judge, MemoryTransport other) {
    Identity shown = other.self();
    Optional<KnownPeer> met = judge.peers().of(shown.node());
    Optional<Amnesia> amnesia = met.flatMap(it -> it.amnesiaOf(shown));
    if (amnesia.isPresent() && !hasMetAnother(other, judge)) {
      NodeId id = judge.self().node();
      if (amnesia.get() != Amnesia.OTHER_DIRECTORY) {
        other.peers().reject();
      }
      other.inbox().addRejected(id, amnesia.get().explain(id, met.get(), shown));
    }
    return amnesia.isPresent();
  }

  private static boolean hasMetAnother(MemoryTransport one, MemoryTransport other) {
    return one.peers()
        .of(other.self().node())
        .filter(met -> met.incarnation() != other.self().incarnation())
        .isPresent();
  }

  /** Connects two nodes once each has durably stored the identity of the other (rule N2). */
  private void introduce(MemoryTransport one, MemoryTransport other) {
    AtomicInteger left = new AtomicInteger(2);
    Runnable noted =
        () -> {
          if (left.decrementAndGet() == 0) {
            connect(one, other);
          }
        };
    one.peers().put(KnownPeer.of(other.self()), noted);
    other.peers().put(KnownPeer.of(one.self()), noted);
  }

  private synchronized void connect(MemoryTransport one, MemoryTransport other) {
    boolean canMeet = isStarted(one) && isStarted(other) && isReached(one, other);
    if (canMeet && one.linked().add(other) && other.linked().add(one)) {
      other.inbox().addConnected(one.self().node());
      one.inbox().addConnected(other.self().node());
    }
  }

  private boolean isStarted(MemoryTransport transport) {
    return started.get(transport.self().node()) == transport;
  }

  synchronized void leave(MemoryTransport transport) {
    NodeId node = transport.self().node();
    if (!started.remove(node, transport)) {
      return;
    }
    for (MemoryTransport other : started.values()) {
      if (other.linked().remove(transport)) {
        other.inbox().addDisconnected(node, "its transport was closed");
      }
    }
  }

  synchronized void carry(MemoryTransport sender, NodeId to, Message message) {
    MemoryTransport receiver = started.get(to);
    NodeId from = sender.self().node();
    if (receiver != null
        && isStarted(sender)
        && sender.linked().contains(receiver)
        && !cuts.contains(new Link(from, to))
        && !isLost(from, to, message)) {
      receiver.inbox().addMessage(from, message);
    }
  }

  private boolean isLost(NodeId from, NodeId to, Message message) {
    if (message instanceof Relayed relayed) {
      return to.equals(relayed.to())
          && losing.test(new SentMessage(relayed.from(), to, relayed.message()));
    }
    return losing.test(new SentMessage(from, to, message));
  }

  /**
   * Returns whether two nodes belong to one cluster and were started with the same members (rule
   * N5).
   */
  private static boolean mayMeet(MemoryTransport one, MemoryTransport other) {
    ClusterId cluster = one.self().cluster();
    return one != other
        && cluster.equals(other.self().cluster())
        && agrees(one, other)
        && agrees(other, one);
  }

  private static boolean agrees(MemoryTransport one, MemoryTransport other) {
    return Epoch.first(one.receiver().firstMembers())
        .agreesWith(one.self().node(), other.receiver().firstMembers());
  }
}
