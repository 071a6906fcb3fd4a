package io.github.multipaxos.node;

import java.util.concurrent.CompletableFuture;

/**
 * An operation that a caller waits for.
 *
 * @param <T> the result type
 */
class PendingOperation<T> {

  private final CompletableFuture<T> future;
  private final long bytes;
  private final long deadlineNanos;
  private long number;

  /**
   * Creates an operation.
   *
   * @param bytes the size that counts towards the limit of {@link Admission}
   * @param deadlineNanos when the caller stops waiting, by {@link TimeSource#nanos}
   * @param userCode tracks the callbacks that run when the future completes
   */
  PendingOperation(long bytes, long deadlineNanos, UserCode userCode) {
    this.future = new NodeFuture<>(userCode);
    this.bytes = bytes;
    this.deadlineNanos = deadlineNanos;
  }

  CompletableFuture<T> future() {
    return future;
  }

  /**
   * Sets the number that identifies the operation. Called before any other thread sees the
   * operation.
   */
  void giveNumber(long number) {
    this.number = number;
  }

  long number() {
    return number;
  }

  long bytes() {
    return bytes;
  }

  /** Returns the time until the deadline. */
  long remainingNanos(long nowNanos) {
    return deadlineNanos - nowNanos;
  }

  /** Returns whether the deadline passed more than {@code graceNanos} ago. */
  boolean isOverdue(long nowNanos, long graceNanos) {
    return nowNanos - deadlineNanos > graceNanos;
  }
}
