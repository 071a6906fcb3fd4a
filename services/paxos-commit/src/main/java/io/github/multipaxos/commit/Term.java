package io.github.multipaxos.commit;

import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One lock of a coordinator, and the transactions that are decided under it. After anything
 * irregular the coordinator retires the term and goes on in another. The end of the lock then hands
 * all that is left to the resolvers, exactly as if the process had died.
 */
final class Term {

  private final Permit permit;
  private final ClientSession<Request, Reply> session;
  private final String history;
  private final AtomicLong numbers = new AtomicLong();
  private int users;
  private long lastDeadlineNanos = System.nanoTime();
  private boolean isRetired;

  Term(Permit permit, ClientSession<Request, Reply> session, String history) {
    this.permit = permit;
    this.session = session;
    this.history = history;
  }

  /** Returns the session that holds the lock. */
  ClientSession<Request, Reply> session() {
    return session;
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
    stayUntil(deadlineNanos);
    return true;
  }

  /** Works like {@link #stay}, also if the time of all transactions is up before the deadline. */
  synchronized void stayUntil(long deadlineNanos) {
    users++;
    if (deadlineNanos - lastDeadlineNanos > 0) {
      lastDeadlineNanos = deadlineNanos;
    }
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
