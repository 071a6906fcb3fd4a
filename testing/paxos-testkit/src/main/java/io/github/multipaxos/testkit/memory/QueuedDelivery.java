package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.network.Delivery;
import io.github.multipaxos.testkit.network.MessageNetwork;
import io.github.multipaxos.testkit.network.NodeEndpoint;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Delivers in order for one node of a {@link MemoryNetwork}. Outgoing packets wait for a flush.
 * Incoming packets and events wait for a thread or a step of the test, and while the node applies
 * back-pressure. Both queues are bounded.
 */
final class QueuedDelivery implements Delivery {

  private record Arrival(long bytes, Runnable task) {}

  private final MemoryNetwork owner;
  private final NodeEndpoint endpoint;
  private final long budgetBytes;
  private final boolean stepped;
  private final Deque<Packet> outbox = new ArrayDeque<>();
  private final Deque<Arrival> inbox = new ArrayDeque<>();

  /** Held while the node is called, so that {@link #onClose} can wait for that call to return. */
  private final ReentrantLock delivering = new ReentrantLock();

  private long outboxBytes;
  private long inboxBytes;
  private boolean closed;
  private volatile @Nullable Thread thread;

  QueuedDelivery(MemoryNetwork owner, MessageNetwork network, long budgetBytes, boolean stepped) {
    this.owner = owner;
    this.endpoint = new NodeEndpoint(network, this);
    this.budgetBytes = budgetBytes;
    this.stepped = stepped;
  }

  NodeEndpoint endpoint() {
    return endpoint;
  }

  @Override
  public void onStart() {
    NodeId node = endpoint.self().node();
    owner.onStart(node, this);
    if (!stepped) {
      thread = new Thread(this::deliverUntilClosed, "paxos-memory-network-" + node);
      thread.setDaemon(true);
      thread.start();
    }
  }

  @Override
  public void send(Packet packet) {
    long bytes = packet.message().bytes();
    synchronized (outbox) {
      if (outboxBytes + bytes <= budgetBytes) {
        outbox.add(packet);
        outboxBytes += bytes;
      }
    }
  }

  @Override
  public void onFlush() {
    synchronized (outbox) { // held until all are sent, so that concurrent flushes keep the order
      outbox.forEach(packet -> owner.carry(endpoint, packet));
      outbox.clear();
      outboxBytes = 0;
    }
  }

  void add(Packet packet) {
    add(new Arrival(packet.message().bytes(), () -> endpoint.receive(packet)));
  }

  private synchronized void add(Arrival arrival) {
    if (inboxBytes + arrival.bytes() <= budgetBytes) {
      inboxBytes += arrival.bytes();
      inbox.add(arrival);
      notifyAll();
    }
  }

  @Override
  public void report(Runnable event) {
    add(new Arrival(0, event));
  }

  @Override
  public synchronized void onResume() {
    notifyAll();
  }

  @Override
  public synchronized boolean isBusy() {
    return (!inbox.isEmpty() && !endpoint.isPaused()) || delivering.isLocked();
  }

  private void deliverUntilClosed() {
    while (awaitArrival()) {
      deliverNext();
    }
  }

  private synchronized boolean awaitArrival() {
    while (!closed && (endpoint.isPaused() || inbox.isEmpty())) {
      try {
        wait();
      } catch (InterruptedException e) {
        // ignored: this thread ends only when the inbox is closed
      }
    }
    return !closed;
  }

  /** Delivers the oldest item, if there is one and delivery is not paused. */
  boolean deliverNext() {
    delivering.lock();
    try {
      Arrival arrival = take();
      if (arrival != null) {
        arrival.task().run();
      }
      return arrival != null;
    } finally {
      delivering.unlock();
    }
  }

  private synchronized @Nullable Arrival take() {
    if (closed || endpoint.isPaused() || inbox.isEmpty()) {
      return null;
    }
    Arrival arrival = inbox.remove();
    inboxBytes -= arrival.bytes();
    return arrival;
  }

  @Override
  public void onClose() {
    owner.onClose(this);
    synchronized (this) {
      closed = true;
      inbox.clear();
      notifyAll();
    }
    delivering.lock();
    delivering.unlock();
    awaitEnd();
  }

  private void awaitEnd() {
    Thread running = thread;
    boolean interrupted = false;
    while (running != null && running != Thread.currentThread() && running.isAlive()) {
      try {
        running.join();
      } catch (InterruptedException e) {
        interrupted = true; // the receiver must not be called after close returns
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
