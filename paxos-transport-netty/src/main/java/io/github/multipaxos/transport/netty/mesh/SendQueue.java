package io.github.multipaxos.transport.netty.mesh;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded FIFO queue of the messages to be sent to one peer. If the queue is full, new messages
 * are dropped. Part of the capacity is reserved for small control messages, so that heartbeats and
 * acknowledgements still fit when a slow peer has a backlog.
 *
 * <p>Any thread may call {@link #offer}; all other methods are called by the event loop.
 */
final class SendQueue {

  private static final long MAX_RESERVE_BYTES = 1 << 20;

  private final Queue<SharedFrame> queue = new ArrayDeque<>();
  private final long maxBytes;
  private final long maxBulkBytes;
  private long queuedBytes;
  private boolean open;
  private long dropped;
  private long reported;

  SendQueue(long maxBytes) {
    this.maxBytes = maxBytes;
    this.maxBulkBytes = maxBytes - Math.min(MAX_RESERVE_BYTES, maxBytes / 4);
  }

  /** Queues a message, or drops it if the peer is not connected or the queue is full. */
  synchronized boolean offer(SharedFrame message) {
    if (!open) {
      return false;
    }
    long limit = message.isBulk() ? maxBulkBytes : maxBytes;
    if (!queue.isEmpty() && queuedBytes + message.bytes() > limit) {
      dropped++;
      return false;
    }
    message.retain();
    queue.add(message);
    queuedBytes += message.bytes();
    return true;
  }

  /** Removes and returns the oldest message, or returns null if the queue is empty. */
  synchronized @Nullable SharedFrame poll() {
    SharedFrame message = queue.poll();
    if (message != null) {
      queuedBytes -= message.bytes();
    }
    return message;
  }

  /** Starts accepting messages, because the peer is connected. */
  synchronized void open() {
    open = true;
  }

  /** Drops all queued messages and stops accepting new ones, because the peer is disconnected. */
  void close() {
    takeAll().forEach(SharedFrame::release);
  }

  private synchronized List<SharedFrame> takeAll() {
    List<SharedFrame> all = new ArrayList<>(queue);
    queue.clear();
    queuedBytes = 0;
    open = false;
    return all;
  }

  /** Returns how many messages have been dropped because the queue was full. */
  synchronized long dropped() {
    return dropped;
  }

  /** Returns how many messages have been dropped since the last call because the queue was full. */
  synchronized long takeDropped() {
    long since = dropped - reported;
    reported = dropped;
    return since;
  }
}
