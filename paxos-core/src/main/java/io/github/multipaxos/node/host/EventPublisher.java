package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.UserCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Calls the listeners on a dedicated thread or a lane of a pool, so that a listener that blocks
 * does not hold up the protocol. At most 1,024 events are queued; beyond that limit the oldest are
 * dropped.
 */
final class EventPublisher implements Runnable {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int LIMIT = 1024;

  private final List<NodeListener> listeners;
  private final FailStop failStop;
  private final Deque<NodeEvent> waiting = new ArrayDeque<>();
  private long dropped;
  private boolean isClosed;
  private @Nullable Executor lane;
  private boolean isQueued;
  private boolean isHeld;

  EventPublisher(NodeListener listener, FailStop failStop) {
    this(new CopyOnWriteArrayList<>(List.of(listener)), failStop);
  }

  /** Creates a publisher for a thread-safe list to which others may add. */
  EventPublisher(List<NodeListener> listeners, FailStop failStop) {
    this.listeners = listeners;
    this.failStop = failStop;
  }

  /** Returns the publisher for a replica. On a host, the listeners belong to its tenancy. */
  static EventPublisher of(NodeListener listener, @Nullable Tenancy<?> tenancy, FailStop failStop) {
    return tenancy == null
        ? new EventPublisher(listener, failStop)
        : new EventPublisher(tenancy.listeners(), failStop);
  }

  /** Adds a listener, which receives the events that are published from now on. */
  void add(NodeListener listener) {
    listeners.add(listener);
  }

  /** Queues an event. Never waits for the listener. */
  synchronized void publish(NodeEvent event) {
    if (isClosed) {
      return;
    }
    if (waiting.size() >= LIMIT) {
      waiting.remove();
      dropped++;
    }
    waiting.add(event);
    notifyAll();
    queueDelivery();
  }

  /** Has the events delivered by a lane, one in each turn, instead of by {@link #run}. */
  synchronized void deliverOn(Executor shared) {
    lane = shared;
  }

  /** Keeps the events from the listeners, which may rely on a restored state machine. */
  synchronized void hold() {
    isHeld = true;
  }

  /** Delivers the events that were held, and the later ones. */
  synchronized void release() {
    isHeld = false;
    notifyAll();
    queueDelivery();
  }

  /** Drops all events, because a start that throws tells the listeners nothing. */
  synchronized void discard() {
    waiting.clear();
    close();
    release();
  }

  private synchronized void queueDelivery() {
    if (lane != null && !isQueued && !isHeld && !waiting.isEmpty()) {
      try {
        lane.execute(this::deliverNext);
        isQueued = true;
      } catch (RejectedExecutionException e) {
        // The host has given up waiting for this node.
      }
    }
  }

  private void deliverNext() {
    NodeEvent next;
    synchronized (this) {
      isQueued = false;
      next = poll();
      queueDelivery();
    }
    if (next != null) {
      listeners.forEach(listener -> deliver(listener, next));
    }
  }

  /** Queues the final event; {@link #run} returns after delivering it. */
  synchronized void close(NodeEvent.Stopped last) {
    publish(last);
    isClosed = true;
  }

  /** Closes without a final event, because another replica takes over the listeners. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }

  @Override
  public void run() {
    try {
      for (NodeEvent next = take(); next != null; next = take()) {
        for (NodeListener listener : listeners) {
          deliver(listener, next);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized @Nullable NodeEvent take() throws InterruptedException {
    while (isHeld || (waiting.isEmpty() && !isClosed)) {
      wait();
    }
    return poll();
  }

  private synchronized @Nullable NodeEvent poll() {
    if (dropped > 0) {
      LOG.warn("dropped events because a listener is slow count={}", dropped);
      dropped = 0;
    }
    return waiting.poll();
  }

  private void deliver(NodeListener listener, NodeEvent event) {
    @Nullable ClassLoader before = UserCode.contextClassLoader();
    try {
      listener.onEvent(event);
    } catch (Throwable e) { // including errors, or later events would never be delivered
      if (FailStop.isFatal(e)) {
        failStop.onError("events", e);
      } else {
        LOG.warn("a listener threw an exception event={}", event, e);
      }
    } finally {
      UserCode.cleanThread(before); // an interrupt would end this thread
    }
  }
}
