package io.github.multipaxos.node.base;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.task.Wakeups;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues events for the protocol thread. The queue supports multiple producers and a single
 * consumer. If the total size of the queued messages from peers reaches a limit, the transport is
 * asked to pause reading (back-pressure). The node's own proposals do not count towards this limit,
 * because {@code OperationLimiter} limits them.
 */
public final class Inbox {

  /**
   * The maximum number of events processed in one iteration of the protocol thread, so that timers
   * are not delayed.
   */
  private static final int MAX_EVENTS_PER_ITERATION = 4096;

  private final AtomicReference<@Nullable QueuedEvent> newest = new AtomicReference<>();
  private @Nullable QueuedEvent oldest; // head of the consumer's private list
  private final AtomicLong peerBytes = new AtomicLong();
  private final long maxPeerBytes;
  private final Runnable resumePeers;
  private final Runnable wakeup;
  private volatile boolean isPaused;

  /**
   * An element of the linked list of events. {@code next} points to the next older event while
   * producers share the list, and to the next newer event once the consumer has detached and
   * reversed the list.
   */
  private static final class QueuedEvent {
    private final Supplier<Event> event;
    private @Nullable QueuedEvent next;

    private QueuedEvent(Supplier<Event> event) {
      this.event = event;
    }
  }

  /** Not a lambda, which takes a new JVM several times as long to create. */
  private record Ready(Event get) implements Supplier<Event> {}

  /**
   * Creates an empty inbox.
   *
   * @param maxPeerBytes the limit for messages from peers, in bytes
   * @param resumePeers called by the consumer thread when the transport may resume reading
   * @param wakeup called after each added event or run of reads, on the thread that adds it
   */
  public Inbox(long maxPeerBytes, Runnable resumePeers, Runnable wakeup) {
    this.maxPeerBytes = maxPeerBytes;
    this.resumePeers = resumePeers;
    this.wakeup = wakeup;
  }

  public void put(Event event) {
    putWithoutWaking(new Ready(event));
    wake();
  }

  /** Adds a read, and wakes the consumer after the caller's run, whose reads then share a round. */
  public void putRead(Event.ClientRead read) {
    putWithoutWaking(new Ready(read));
    Wakeups.FOR_REQUESTS.wake(wakeup);
  }

  /**
   * Reserves a place for an event that the consumer asks for when it gets there. The caller must
   * then call {@link #wake}.
   */
  public void putWithoutWaking(Supplier<Event> event) {
    QueuedEvent put = new QueuedEvent(event);
    QueuedEvent before = newest.get();
    put.next = before;
    while (!newest.compareAndSet(before, put)) {
      before = newest.get();
      put.next = before;
    }
  }

  public void wake() {
    wakeup.run();
  }

  /**
   * Returns the next event, or null. If the consumer's private list is empty, first drains the
   * shared list into it.
   */
  private @Nullable Supplier<Event> poll() {
    if (oldest == null && newest.get() != null) {
      oldest = reversed(newest.getAndSet(null));
    }
    QueuedEvent put = oldest;
    if (put == null) {
      return null;
    }
    oldest = put.next;
    return put.event;
  }

  private static @Nullable QueuedEvent reversed(@Nullable QueuedEvent newestFirst) {
    QueuedEvent reversed = null;
    QueuedEvent rest = newestFirst;
    while (rest != null) {
      QueuedEvent next = rest.next;
      rest.next = reversed;
      reversed = rest;
      rest = next;
    }
    return reversed;
  }

  /**
   * Adds a message from a peer. The message is always queued; a result of false means that the
   * inbox is now full and the transport must pause reading.
   */
  public boolean putReceived(NodeId from, Message message) {
    long bytes = peerBytes.addAndGet(message.bytes());
    boolean hasRoom = bytes < maxPeerBytes;
    if (!hasRoom) {
      isPaused = true; // set before the event can be taken, so that taking it resumes the peers
    }
    put(new Event.Received(from, message));
    return hasRoom;
  }

  /**
   * Moves waiting events into {@code events}, up to {@link #MAX_EVENTS_PER_ITERATION}. Called by
   * the protocol thread.
   */
  public synchronized void drainTo(NodeId self, List<Event> events) {
    for (int i = 0; i < MAX_EVENTS_PER_ITERATION; i++) {
      Supplier<Event> next = poll();
      if (next == null) {
        break;
      }
      Event event = next.get();
      events.add(event);
      if (event instanceof Event.Received received && !received.from().equals(self)) {
        peerBytes.addAndGet(-received.message().bytes());
      }
    }
    if (isPaused && peerBytes.get() < maxPeerBytes / 2) {
      isPaused = false;
      resumePeers.run();
    }
  }

  /**
   * Removes and returns the next entry without asking it for its event, or returns null. Called
   * during shutdown by the watchdog thread, possibly before the protocol thread has ended.
   */
  public synchronized @Nullable Supplier<Event> discard() {
    return poll();
  }

  /** Returns whether the inbox is empty. Called only by the consumer thread. */
  public boolean isEmpty() {
    return oldest == null && newest.get() == null;
  }
}
