package io.github.multipaxos.coordination;

import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The name of a fair, fenced lock. Immutable and cheap; it holds nothing until it is acquired.
 *
 * <pre>{@code
 * try (Permit permit = coordination.lock("billing").acquire(timeout).join().orElseThrow()) {
 *   ledger.write(invoice, permit.token());
 * }
 * }</pre>
 */
public final class DistributedLock {

  private final Permits permits;
  private final ThreadHolds holds;
  private final Request template;

  DistributedLock(Permits permits, ThreadHolds holds, Request template) {
    this.permits = permits;
    this.holds = holds;
    this.template = template;
  }

  /**
   * Asks for the lock, which is granted in the order of arrival. Not reentrant: a second call waits
   * for the first permit to be closed, also in the same thread.
   *
   * <p>The result is empty if the time is up, whether the lock was taken or the cluster did not
   * answer. Neither that nor cancelling the future leaves anything held. The future fails with a
   * {@code PaxosException} if a limit is reached, or if the session ends after the request was
   * sent, and with a {@code RefusedException} if the client is not allowed to ask.
   *
   * @param timeout how long to wait, including the way to the cluster; for the answer whether the
   *     lock is free, at least 200 ms. Zero asks once whether the lock is free, and waits for that
   *     answer as long as the client's default timeout
   */
  public CompletableFuture<Optional<Permit>> acquire(Duration timeout) {
    return permits.acquire(template, timeout);
  }

  /** Returns this lock as a {@code Lock}, whose methods block and which belongs to a thread. */
  public FencedLock asLock() {
    return new FencedLock(permits, holds, template);
  }

  /**
   * Returns a copy whose holder, if its session expires or it is revoked, keeps the lock closed for
   * a further time by the replicated clock. That lets its last requests drain from a resource that
   * cannot check tokens; it does not stop a holder that is paused for longer.
   *
   * @throws IllegalArgumentException if the delay is negative or longer than an hour
   */
  public DistributedLock withLockDelay(Duration delay) {
    return new DistributedLock(permits, holds, Permits.withLockDelay(template, delay));
  }

  /** Returns a copy that appears in listings with this text, instead of {@code pid@host}. */
  public DistributedLock withOwner(String owner) {
    return new DistributedLock(permits, holds, Permits.withOwner(template, owner));
  }
}
