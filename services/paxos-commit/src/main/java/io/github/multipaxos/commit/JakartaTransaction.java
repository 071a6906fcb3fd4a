package io.github.multipaxos.commit;

import static jakarta.transaction.Status.STATUS_ACTIVE;
import static jakarta.transaction.Status.STATUS_COMMITTED;
import static jakarta.transaction.Status.STATUS_MARKED_ROLLBACK;
import static jakarta.transaction.Status.STATUS_PREPARING;
import static jakarta.transaction.Status.STATUS_ROLLEDBACK;
import static jakarta.transaction.Status.STATUS_ROLLING_BACK;
import static jakarta.transaction.Status.STATUS_UNKNOWN;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A {@link Transaction} with the status, synchronizations and exceptions of Jakarta's. */
final class JakartaTransaction implements jakarta.transaction.Transaction {

  private final JakartaTransactions manager;
  private final Transaction transaction;
  private final List<Synchronization> ordinary = new CopyOnWriteArrayList<>();
  private final List<Synchronization> interposed = new CopyOnWriteArrayList<>();
  private final Map<String, XAResource> enlisted = new ConcurrentHashMap<>();
  private final Map<Object, Runnable> held = new ConcurrentHashMap<>();
  private final Map<Object, @Nullable Object> values = Collections.synchronizedMap(new HashMap<>());
  private final AtomicInteger status = new AtomicInteger(STATUS_ACTIVE);
  private final AtomicBoolean isEnding = new AtomicBoolean();

  JakartaTransaction(JakartaTransactions manager, Transaction transaction) {
    this.manager = manager;
    this.transaction = transaction;
  }

  /** Jakarta's exceptions have no constructor for a cause. */
  static <E extends Exception> E because(Throwable cause, Function<String, E> type) {
    E exception = type.apply(String.valueOf(cause.getMessage()));
    exception.initCause(cause);
    return exception;
  }

  String id() {
    return transaction.id();
  }

  long deadlineNanos() {
    return transaction.deadlineNanos();
  }

  Map<Object, @Nullable Object> values() {
    return values;
  }

  boolean isResumableBy(JakartaTransactions other) {
    return manager.equals(other) && isOpen();
  }

  /** Work is possible also when it is marked: refusing it would hide the cause of the mark. */
  private boolean isOpen() {
    int now = status.get();
    return now == STATUS_ACTIVE || now == STATUS_MARKED_ROLLBACK;
  }

  private void checkOpen() {
    if (!isOpen()) {
      throw ended();
    }
  }

  private IllegalStateException ended() {
    return new IllegalStateException(this + " is ending or has ended; begin another");
  }

  private void checkActive() throws RollbackException {
    checkOpen();
    if (getStatus() != STATUS_ACTIVE) {
      throw new RollbackException(this + " has timed out or is marked for rollback");
    }
  }

  Transaction plain() {
    return transaction;
  }

  boolean holds(Object pool) {
    return held.containsKey(pool);
  }

  /** Keeps a place in a pool until the branches end or time out, but not during the callbacks. */
  void hold(Object pool, Runnable release) {
    held.put(pool, release);
    transaction.onExpiry(this::releaseHeld); // nobody may be left to end it
    if (!isOpen()) {
      releaseHeld();
    }
  }

  private void releaseHeld() {
    for (Object pool : List.copyOf(held.keySet())) {
      Runnable release = held.remove(pool);
      if (release != null) {
        release.run();
      }
    }
  }

  @Override
  public int getStatus() {
    int now = status.get();
    return now == STATUS_ACTIVE && Threads.hasPassed(deadlineNanos())
        ? STATUS_MARKED_ROLLBACK
        : now;
  }

  @Override
  public void setRollbackOnly() {
    if (!status.compareAndSet(STATUS_ACTIVE, STATUS_MARKED_ROLLBACK)
        && status.get() != STATUS_ROLLING_BACK
        && status.get() != STATUS_ROLLEDBACK) {
      checkOpen();
    }
  }

  @Override
  public void registerSynchronization(Synchronization synchronization) throws RollbackException {
    checkActive();
    ordinary.add(Objects.requireNonNull(synchronization, "synchronization"));
  }

  void interpose(Synchronization synchronization) {
    checkOpen();
    interposed.add(Objects.requireNonNull(synchronization, "synchronization"));
  }

  @Override
  public boolean enlistResource(XAResource xa) throws RollbackException, SystemException {
    Objects.requireNonNull(xa, "resource");
    checkActive();
    try {
      String name = nameOf(xa);
      XAResource first = enlisted.putIfAbsent(name, xa);
      if (first != null && !first.equals(xa)) {
        throw new SystemException(
            this + " has a branch in '" + name + "' already; do all work through one XAResource");
      }
      transaction.branch(new PlainResource(name, () -> xa));
      return true;
    } catch (SystemException e) {
      setRollbackOnly(); // the caller's work would be outside of the transaction
      throw e;
    } catch (SQLException | XAException | RuntimeException e) {
      setRollbackOnly();
      throw because(e, SystemException::new);
    }
  }

  private String nameOf(XAResource xa) throws SQLException, XAException, SystemException {
    for (Resource resource : manager.coordinator().resources()) {
      if (resource instanceof PlainResource) {
        Link known = resource.take();
        try {
          if (xa.equals(known.xa()) || xa.isSameRM(known.xa())) {
            return resource.name();
          }
        } finally {
          known.release(true);
        }
      }
    }
    throw new SystemException(
        "no resolver could finish a branch of this "
            + xa.getClass().getName()
            + "; use an EnlistingDataSource or EnlistingConnectionFactory, or give the builder of"
            + " the AtomicCommit an XAResource of the same resource manager. In Spring, declare its"
            + " XADataSource or XAConnectionFactory as a bean");
  }

  /** A resource stays associated with its branch until the transaction ends. */
  @Override
  public boolean delistResource(XAResource xa, int flag) {
    checkOpen();
    boolean isEnlisted = enlisted.containsValue(xa);
    if (isEnlisted && flag == XAResource.TMFAIL) {
      setRollbackOnly();
    }
    return isEnlisted;
  }

  @Override
  public void commit() throws RollbackException, HeuristicMixedException, SystemException {
    if (!claimEnd()) {
      throw new RollbackException(this + " is rolled back already");
    }
    Throwable failure = beforeCompletion();
    int outcome = STATUS_UNKNOWN;
    try {
      // After the timeout, the rejection of the commit tells the cause best.
      if (failure == null && status.compareAndSet(STATUS_ACTIVE, STATUS_PREPARING)) {
        transaction.commit();
        outcome = STATUS_COMMITTED;
        return;
      }
      status.set(STATUS_ROLLING_BACK);
      transaction.close();
      outcome = STATUS_ROLLEDBACK;
      throw failure == null
          ? new RollbackException(this + " is rolled back: it was marked for rollback")
          : because(failure, why -> new RollbackException(this + " is rolled back: " + why));
    } catch (RejectedException e) {
      outcome = STATUS_ROLLEDBACK;
      throw because(e, RollbackException::new);
    } catch (RuntimeException e) {
      if (e instanceof OutcomeUnknownException it && it.code().equals(ErrorCodes.HEURISTIC)) {
        throw because(e, HeuristicMixedException::new);
      }
      throw because(e, SystemException::new);
    } finally {
      complete(outcome);
    }
  }

  @Override
  public void rollback() throws SystemException {
    if (!claimEnd()) {
      return;
    }
    status.set(STATUS_ROLLING_BACK);
    int outcome = STATUS_UNKNOWN;
    try {
      transaction.close();
      outcome = STATUS_ROLLEDBACK;
    } catch (RuntimeException e) {
      throw because(e, SystemException::new);
    } finally {
      complete(outcome);
    }
  }

  /**
   * Returns false if it is rolled back already. When another thread ends a transaction, its own
   * stays associated until it gets here, so that its work does not go on in auto-commit.
   */
  private boolean claimEnd() {
    if (isEnding.compareAndSet(false, true)) {
      return true;
    } else if (!isOpen()) {
      manager.leave(this);
    }
    if (status.get() == STATUS_ROLLING_BACK || status.get() == STATUS_ROLLEDBACK) {
      return false;
    }
    throw ended();
  }

  /** Returns the first failure. A callback may register more, of both kinds. */
  private @Nullable Throwable beforeCompletion() {
    JakartaTransaction ofCaller = manager.enter(this);
    try {
      int nextOrdinary = 0;
      int nextInterposed = 0;
      while (getStatus() == STATUS_ACTIVE) {
        if (nextOrdinary < ordinary.size()) {
          ordinary.get(nextOrdinary++).beforeCompletion();
        } else if (nextInterposed < interposed.size()) {
          interposed.get(nextInterposed++).beforeCompletion();
        } else {
          break;
        }
      }
      return null;
    } catch (Throwable e) {
      return e;
    } finally {
      manager.enter(ofCaller);
    }
  }

  private void complete(int outcome) {
    status.set(outcome);
    manager.leave(this);
    releaseHeld();
    for (List<Synchronization> kind : List.of(interposed, ordinary)) {
      for (Synchronization synchronization : kind) {
        try {
          synchronization.afterCompletion(outcome);
        } catch (Throwable e) { // a caller would take any failure of a commit for a rollback
          Threads.LOG.warn("a synchronization failed after the end of {}", this, e);
        }
      }
    }
  }

  @Override
  public String toString() {
    return transaction.toString();
  }
}
