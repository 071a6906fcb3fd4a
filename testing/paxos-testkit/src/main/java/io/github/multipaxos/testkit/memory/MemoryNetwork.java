package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.network.Link;
import io.github.multipaxos.testkit.network.MessageNetwork;
import io.github.multipaxos.testkit.network.NodeEndpoint;
import io.github.multipaxos.testkit.network.Packet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * Delivers messages between nodes in one process, and drops those that a test selects.
 *
 * <p>In a {@linkplain #threaded threaded} network each transport delivers on a thread of its own.
 * In a {@linkplain #stepped stepped} network nothing is delivered before the test calls {@link
 * #deliverNext} or {@link #deliverAll}, and delivery runs on the calling thread. Only in this do
 * stepped transports differ from the interface.
 *
 * <p>Messages leave a node only at {@link Transport#flush}, so that tests detect a missing flush. A
 * message that has left arrives once and in order, unless it is dropped. Two nodes run the {@link
 * io.github.multipaxos.spi.Handshake} when both have started and both links between them work. A
 * refused handshake is repeated when a link is healed or the members change. There are no
 * keep-alives, so a copy of a running node's disk may go unnoticed. After the handshake a cut link
 * drops messages without notifying either node: {@code connected} reports only that two nodes have
 * identified themselves, and {@code disconnected} that a transport was closed.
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

  private static final long DEFAULT_BUDGET_BYTES = 64L << 20;

  private final boolean stepped;
  private final long budgetBytes;
  private final MessageNetwork network = MessageNetwork.withHandshakes();
  private final SortedMap<NodeId, QueuedDelivery> queues = new ConcurrentSkipListMap<>();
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
    return new QueuedDelivery(this, network, budgetBytes, stepped).endpoint();
  }

  /** Drops every message from {@code from} to {@code to}. The other direction keeps working. */
  public void cut(NodeId from, NodeId to) {
    synchronized (network) {
      network.cut(new Link(from, to));
    }
  }

  /** Drops every message between two nodes, in both directions. */
  public void cutBoth(NodeId one, NodeId other) {
    synchronized (network) {
      cut(one, other);
      cut(other, one);
    }
  }

  /** Cuts the links between {@code node} and all others, in both directions. */
  public void isolate(NodeId node, Iterable<NodeId> others) {
    synchronized (network) {
      for (NodeId other : others) {
        if (!other.equals(node)) {
          cutBoth(node, other);
        }
      }
    }
  }

  /** Restores the link from {@code from} to {@code to}. */
  public void heal(NodeId from, NodeId to) {
    synchronized (network) {
      network.heal(new Link(from, to));
      network.retryHandshakes();
    }
  }

  /** Restores all links. */
  public void healAll() {
    synchronized (network) {
      network.healAll();
      network.retryHandshakes();
    }
  }

  /**
   * Drops the messages for which {@code losing} returns true, and replaces an earlier predicate.
   * The predicate is called once for each message that leaves on a link that is not cut. A message
   * that others relay is passed to it on the last link, with its own sender. It must not call this
   * network.
   */
  public void loseIf(Predicate<SentMessage> losing) {
    synchronized (network) {
      this.losing = losing;
    }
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
    QueuedDelivery queue = queues.get(to);
    return queue != null && queue.deliverNext();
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
      for (NodeId node : List.copyOf(queues.keySet())) {
        delivered += deliverNext(node) ? 1 : 0;
      }
    }
    return delivered;
  }

  void onStart(NodeId node, QueuedDelivery delivery) {
    queues.put(node, delivery);
  }

  void onClose(QueuedDelivery delivery) {
    queues.values().removeIf(delivery::equals);
  }

  void carry(NodeEndpoint sender, Packet packet) {
    synchronized (network) {
      NodeEndpoint receiver = network.destination(packet);
      if (receiver != null
          && sender.isConnected(packet.to())
          && !isLost(packet.from(), packet.to(), packet.message())) {
        Objects.requireNonNull(queues.get(packet.to())).add(packet);
      }
    }
  }

  private boolean isLost(NodeId from, NodeId to, Message message) {
    if (message instanceof Relayed relayed) {
      return to.equals(relayed.to())
          && losing.test(new SentMessage(relayed.from(), to, relayed.message()));
    }
    return losing.test(new SentMessage(from, to, message));
  }
}
