package io.github.multipaxos.coordination;

import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The name of a fair semaphore. Immutable and cheap. Several of its tokens are valid at once, so a
 * resource cannot fence by the highest; use {@link Config#ifHeld} or {@link Coordination#isHeld}.
 */
public final class DistributedSemaphore {

  private final Permits permits;
  private final Request template;

  DistributedSemaphore(Permits permits, Request template) {
    this.permits = permits;
    this.template = template;
  }

  /**
   * Asks for one permit, as {@link DistributedLock#acquire} does. The future also fails with a
   * {@code RefusedException} if the name is in use with another number of permits.
   */
  public CompletableFuture<Optional<Permit>> acquire(Duration timeout) {
    return permits.acquire(template, timeout);
  }

  /** Returns a copy with a lock delay; see {@link DistributedLock#withLockDelay}. */
  public DistributedSemaphore withLockDelay(Duration delay) {
    return new DistributedSemaphore(permits, Permits.withLockDelay(template, delay));
  }

  /** Returns a copy that appears in listings with this text, instead of {@code pid@host}. */
  public DistributedSemaphore withOwner(String owner) {
    return new DistributedSemaphore(permits, Permits.withOwner(template, owner));
  }
}
