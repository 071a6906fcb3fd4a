package io.github.multipaxos.coordination;

import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A {@link DistributedLock} as a {@link Lock}: fair, and reentrant for each thread and name within
 * one {@link Coordination}. Unlike a local lock it can be lost, so pass its {@link #token} to what
 * it protects. After a loss, {@code lock} and {@code unlock} throw an {@link
 * IllegalMonitorStateException} until the thread has unlocked as often as it had locked. There are
 * no conditions.
 *
 * <p>A thread whose session ends while it waits queues again. Otherwise the methods that lock throw
 * what the future of {@link DistributedLock#acquire} fails with.
 *
 * <p>Always call {@code unlock}. If a thread ends without that call, the lock stays held until the
 * process's session ends or somebody revokes the lock.
 */
public final class FencedLock implements Lock {

  private final Permits permits;
  private final ThreadHolds holds;
  private final Request template;

  FencedLock(Permits permits, ThreadHolds holds, Request template) {
    this.permits = permits;
    this.holds = holds;
    this.template = template;
  }

  @Override
  public void lock() {
    if (!reenter()) {
      enter(acquire(ClientClock.FOREVER));
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    tryLock(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
  }

  /**
   * Asks the cluster once. Returns false too if that gives no answer within the default timeout.
   */
  @Override
  public boolean tryLock() {
    return reenter() || enter(acquire(Duration.ZERO));
  }

  /**
   * Waits as {@link DistributedLock#acquire} does: with a time of zero, like {@link #tryLock()}.
   */
  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (reenter()) {
      return true;
    }
    CompletableFuture<Optional<Permit>> future = acquire(Duration.ofNanos(unit.toNanos(time)));
    try {
      future.get();
    } catch (InterruptedException e) {
      future.cancel(false);
      var _ = future.thenAccept(late -> late.ifPresent(Permit::close));
      throw e;
    } catch (ExecutionException e) {
      // Thrown below.
    }
    return enter(future);
  }

  /** The future completes on the client's threads, since nobody else can chain a callback to it. */
  private CompletableFuture<Optional<Permit>> acquire(Duration timeout) {
    return permits.insist(template, timeout);
  }

  private boolean enter(CompletableFuture<Optional<Permit>> future) {
    try {
      Optional<Permit> permit = future.join();
      permit.ifPresent(it -> holds.set(it, 1));
      return permit.isPresent();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private boolean reenter() {
    ThreadHolds.Hold hold = holds.get(template.getName());
    if (hold == null) {
      return false;
    } else if (hold.permit().isLost()) {
      throw hold.permit().loss();
    }
    holds.set(hold.permit(), Math.incrementExact(hold.count()));
    return true;
  }

  /**
   * Unlocks once. The last call waits for the cluster, so that others find the lock free
   * afterwards; after the default timeout it returns, and the release goes on in the background.
   *
   * @throws IllegalMonitorStateException if this thread does not hold the lock, or has lost it
   */
  @Override
  public void unlock() {
    ThreadHolds.Hold hold = hold();
    holds.set(hold.permit(), hold.count() - 1);
    if (hold.count() == 1 ? !release(hold.permit()) : hold.permit().isLost()) {
      throw hold.permit().loss();
    }
  }

  /** Returns false if the lock turns out to be lost. */
  private boolean release(Permit permit) {
    CompletableFuture<Boolean> released = permit.releaseInline();
    boolean isInterrupted = Thread.interrupted();
    try {
      return released.get(ClientClock.bounded(holds.releaseTimeout()), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
      return true;
    } catch (TimeoutException e) {
      return true;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new CompletionException(e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Returns the fencing token with which this thread holds the lock; reentering does not change it.
   *
   * @throws IllegalMonitorStateException if this thread has not locked it
   */
  public long token() {
    return hold().permit().token();
  }

  /** Returns whether this thread has locked it, and its permit {@link Permit#isValid is valid}. */
  public boolean isHeldByCurrentThread() {
    ThreadHolds.Hold hold = holds.get(template.getName());
    return hold != null && hold.permit().isValid();
  }

  private ThreadHolds.Hold hold() {
    ThreadHolds.Hold hold = holds.get(template.getName());
    if (hold == null) {
      throw new IllegalMonitorStateException(
          "this thread has not locked '" + template.getName() + "'");
    }
    return hold;
  }

  /** Throws an {@link UnsupportedOperationException}. */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException(
        "a distributed lock has no conditions; watch an entry of the configuration instead");
  }
}
