package io.github.multipaxos.log.engine;

import io.github.multipaxos.record.LogRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Queues appends for the log's writer, and limits the total size of the appends that are not yet
 * durable. Thread-safe.
 */
final class AppendQueue {

  private final long budgetBytes;
  private final Deque<QueuedAppend> waiting = new ArrayDeque<>();
  private long heldBytes; // total size of queued and in-flight appends
  private boolean closed;

  AppendQueue(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  /**
   * The queued arguments of one call to {@link io.github.multipaxos.spi.DurableLog#append}.
   *
   * @param records the records to write; may be empty
   * @param bytes the approximate size of the records
   * @param whenDurable the callback to run when the records are durable
   */
  record QueuedAppend(List<LogRecord> records, long bytes, Runnable whenDurable) {}

  /**
   * Adds an append to the end of the queue. Blocks while adding it would push the total size of
   * non-durable appends over the limit. An append that alone exceeds the limit is accepted once all
   * earlier appends are durable. Returns false, and adds nothing, if the queue is closed.
   */
  synchronized boolean add(List<LogRecord> records, Runnable whenDurable) {
    long bytes = 0;
    for (LogRecord record : records) {
      bytes += record.bytes();
    }
    awaitBudget(bytes);
    if (closed) {
      return false;
    }
    heldBytes += bytes;
    waiting.add(new QueuedAppend(records, bytes, whenDurable));
    return true;
  }

  private void awaitBudget(long bytes) {
    boolean interrupted = false;
    while (!closed && bytes > 0 && heldBytes > 0 && heldBytes + bytes > budgetBytes) {
      try {
        wait();
      } catch (InterruptedException e) {
        // Restored below: an interrupt must not drop a record.
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Removes and returns the oldest appends, until their total size exceeds {@code bytes} or the
   * queue is empty.
   */
  synchronized List<QueuedAppend> take(long bytes) {
    List<QueuedAppend> taken = new ArrayList<>(waiting.size());
    long takenBytes = 0;
    while (!waiting.isEmpty() && takenBytes <= bytes) {
      QueuedAppend append = waiting.remove();
      takenBytes += append.bytes();
      taken.add(append);
    }
    return taken;
  }

  /**
   * Frees {@code bytes} of queue capacity after appends have become durable, and wakes blocked
   * callers.
   */
  synchronized void release(long bytes) {
    heldBytes -= bytes;
    notifyAll();
  }

  /** Rejects further appends. Appends that are already queued remain available to {@link #take}. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  /** Discards the waiting appends, and rejects further ones. */
  synchronized void abandon() {
    waiting.clear();
    close();
  }
}
