package io.github.multipaxos.commit;

import io.github.multipaxos.coordination.Permit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One lock of a coordinator, and the transactions that are decided under it. After anything
 * irregular the coordinator retires the term and goes on in another. The end of the lock then hands
 * all that is left to the resolvers, exactly as if the process had died.
 */
final class Term {

  private final Permit permit;
  private final String history;
  private final AtomicLong numbers = new AtomicLong();
  private int users;
  private long lastDeadlineNanos = System.nanoTime();
  private boolean isRetired;

  Term(Permit permit, String history) {
    this.permit = permit;
    this.history = history;
  }

  String history() {
    return history;
  }

  TransactionId nextId() {
    return new TransactionId(history, permit.token(), numbers.incrementAndGet());
  }

  /** Keeps the lock for a transaction, and returns false if it needs another term. */
  synchronized boolean enter(long deadlineNanos) {
    isRetired |= !permit.isValid();
    if (isRetired) {
      return false;
    }
    users++;
    if (deadlineNanos - lastDeadlineNanos > 0) {
      lastDeadlineNanos = deadlineNanos;
    }
    return true;
  }

  /** Keeps the lock for one more {@link #leave}. */
  synchronized void stay() {
    users++;
  }

  synchronized void leave() {
    users--;
  }

  synchronized void retire() {
    isRetired = true;
  }

  /** Returns whether it is retired, and no transaction that could still be decided needs it. */
  synchronized boolean isOver() {
    return isRetired && (users == 0 || Threads.hasPassed(lastDeadlineNanos));
  }

  CompletableFuture<Boolean> release() {
    return permit.release();
  }
}
